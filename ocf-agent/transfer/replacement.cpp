// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/replacement.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/node/binlog_archive.h"
#include "lib/tools/copies/replaced_data.h"
#include "ocf-agent/transfer/host_data.h"
#include "ocf-agent/transfer/joining.h"

#include <utility>

namespace mmm::transfer {

namespace {

using model::TransferPhase;

} // namespace

Replacement::Replacement(
    const Order& order, Stopped stopped, const TransferCluster& cluster, Progress& progress)
    : order_(order)
    , stopped_(std::move(stopped))
    , cluster_(cluster)
    , progress_(progress)
{
}

Result<> Replacement::find_places()
{
    auto server = local_server(order_);
    if (!server) {
        return std::move(server).error();
    }
    server_ = std::move(*server);
    auto places = copies::places_of(server_);
    if (!places) {
        return std::move(places).error();
    }
    places_ = std::move(*places);
    return {};
}

Result<> Replacement::begin()
{
    own_move_ = mysql::last_own_move(order_.database.resource);
    // What an earlier transfer has left when its host was lost for good.
    if (auto removed = copies::remove_new_data(places_); !removed) {
        return removed;
    }
    // A host whose data was removed for an earlier transfer still has none.
    const bool is_empty = read_notes(order_.database.resource).step == Step::emptied;
    return note(is_empty ? Step::emptied : Step::copying);
}

Result<> Replacement::discard_old_data()
{
    if (auto aside = stand_aside(); !aside) {
        return aside;
    }
    if (auto noted = note(Step::emptied); !noted) {
        return noted;
    }
    return copies::empty_data(places_);
}

Result<> Replacement::put_in_place()
{
    progress_.tell(TransferPhase::replacing);
    const auto aside = stand_aside();
    return aside ? replace() : aside;
}

Result<> Replacement::go_on(const Notes& notes)
{
    keeps_old_ = notes.keeps_old;
    if (notes.step == Step::joining) {
        return let_server_join();
    }
    if (auto away = take_server_away(); !away) {
        return away;
    }
    return replace();
}

std::string Replacement::take_back(Step step)
{
    if (!places_.datadir.empty()) {
        log::failure(copies::remove_new_data(places_));
    }
    if (step == Step::emptied) {
        return cat(order_.to, " has no data now: run mmm_clone ", order_.to, " again");
    }
    if (order_.from_standby) {
        log::failure(cluster_.put_into_standby(Deadline::after(cluster_budget)));
    }
    log::failure(cluster_.let_server_back(Deadline::after(cluster_budget)));
    return cat(order_.to, " is as it was");
}

void Replacement::remove_old_data() const
{
    if (!keeps_old_) {
        log::failure(copies::remove_old_data(places_));
    }
}

Result<> Replacement::note(Step step) const
{
    return write_notes(order_.database.resource, {order_.transfer, step, keeps_old_});
}

/// The host's own server ends, unless it has become the writer since the copy began: then the copy
/// lacks what it wrote.
Result<> Replacement::stand_aside()
{
    if (is_aside_) {
        return {};
    }
    const auto server = cluster_.look_at_server(Deadline::after(cluster_budget));
    if (!server) {
        return server.error();
    }
    if (server->promoted) {
        return has_become_writer();
    }
    if (auto kept = copies::keep_own_transactions(order_.database.resource, server_); !kept) {
        if (order_.discard) {
            return kept;
        }
        log::warning(cat(kept.error().message, "; the old data is kept in ", places_.outgoing));
        keeps_old_ = true;
    }
    if (auto away = take_server_away(); !away) {
        return away;
    }
    is_aside_ = mysql::last_own_move(order_.database.resource) == own_move_;
    return is_aside_ ? Result<>() : has_become_writer();
}

Error Replacement::has_become_writer() const
{
    return Error{
        Errc::refused,
        cat(order_.to, " has become the writer meanwhile, and its own data is the latest")};
}

Result<> Replacement::take_server_away() const
{
    return cluster_.take_server_away(Deadline::after(server_stop_budget));
}

/// From here on nothing is taken back: the new data is complete, and no server runs.
Result<> Replacement::replace()
{
    if (auto noted = note(Step::replacing); !noted) {
        return noted;
    }
    if (auto exchanged = exchange(); !exchanged) {
        return exchanged;
    }
    log::failure(copies::forget_replaced_data(order_.database.resource));
    const auto noted = note(Step::joining);
    return noted ? let_server_join() : noted;
}

Result<> Replacement::exchange()
{
    const auto state = copies::exchange_state(places_);
    if (state == copies::Exchange::done) {
        return {};
    }
    if (state == copies::Exchange::incoming) {
        // Kept by an earlier transfer, after which this host was not well.
        if (auto removed = copies::remove_old_data(places_); !removed) {
            return removed;
        }
    }
    return copies::exchange_data(places_);
}

Result<> Replacement::let_server_join()
{
    const auto back = cluster_.let_server_back(Deadline::after(cluster_budget));
    return back ? join() : back;
}

Result<> Replacement::join()
{
    progress_.tell(TransferPhase::joining);
    auto joined = wait_until_replicating(
        cluster_,
        order_,
        stopped_,
        [this](model::HostState state) { return is_so(state); },
        [this](std::string what) { progress_.tell(TransferPhase::joining, std::move(what)); });
    return joined ? joined
                  : Result<>(std::move(joined).error().during(
                        cat("the new data is in its place, the old one in ", places_.outgoing)));
}

/// The cluster may still have the state from before the server was stopped.
bool Replacement::is_so(model::HostState state) const
{
    const auto facts = read_local_facts(server_);
    if (!facts) {
        return false;
    }
    const bool serves = !facts->read_only || (facts->link && facts->link->running());
    return serves || state == model::HostState::admin_offline;
}

} // namespace mmm::transfer
