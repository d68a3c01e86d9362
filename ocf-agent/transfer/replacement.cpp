// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/replacement.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/config/history_file.h"
#include "lib/node/binlog_archive.h"
#include "lib/node/note_store.h"
#include "lib/tools/copies/cluster_marks.h"
#include "lib/tools/copies/disk_space.h"
#include "lib/tools/copies/own_database.h"
#include "lib/tools/replace/data_replacement.h"
#include "lib/tools/replace/rebuild_look.h"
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
    RETURN_IF_ERROR(server);
    server_ = std::move(*server);
    auto places = copies::places_of(server_);
    RETURN_IF_ERROR(places);
    places_ = std::move(*places);
    procedure_.emplace(replacement_order());
    return {};
}

Result<> Replacement::begin()
{
    // What an earlier transfer has left when its host was lost for good.
    RETURN_IF_ERROR(copies::remove_new_data(places_));
    if (const auto past = read_past()) {
        past_ = *past;
    }
    return record_beginning();
}

Result<model::KeptCopy> Replacement::resume()
{
    RETURN_IF_ERROR(record_beginning());
    auto copy = usable_copy();
    RETURN_IF_ERROR(copy);
    past_ = copy->past;
    return copy;
}

/// Nobody would resume what the cluster has begun by itself.
void Replacement::keep(model::KeptCopy copy) const
{
    if (past_ && order_.cause.empty()) {
        copy.past = *past_;
        log::failure(write_kept_copy(places_, copy));
    }
}

Result<model::HostPast> Replacement::read_past() const
{
    const auto& database = order_.database.resource;
    const auto host = copies::read_this_host(database, Deadline::after(cluster_budget));
    RETURN_IF_ERROR(host);
    return model::HostPast{
        mysql::last_own_move(database),
        copies::last_restore(*host).value_or(model::RestoreNote()).at};
}

Result<model::KeptCopy> Replacement::usable_copy() const
{
    auto copy = read_kept_copy(places_);
    const auto past = copy ? read_past() : copy.error();
    RETURN_IF_ERROR(past);
    RETURN_IF_ERROR(copy->check_usable(*past));
    return copy;
}

Result<> Replacement::record_beginning() const
{
    // A host whose data was removed for an earlier transfer still has none.
    const bool is_empty = replace::read_journal(order_.database.resource).step == Step::emptied;
    return procedure_->record(is_empty ? Step::emptied : Step::copying);
}

Result<> Replacement::discard_old_data()
{
    RETURN_IF_ERROR(procedure_->discard_old_data([this] { return copies::empty_data(places_); }));
    if (past_) { // the notes of the host's terms have gone with the data
        past_->last_term = mysql::last_own_move(order_.database.resource);
    }
    return {};
}

Result<> Replacement::put_in_place()
{
    progress_.tell(TransferPhase::replacing);
    RETURN_IF_ERROR(procedure_->install([this] { return exchange(); }));
    return let_server_join();
}

Result<> Replacement::go_on(const replace::Journal& journal)
{
    if (journal.step != Step::joining) {
        RETURN_IF_ERROR(procedure_->resume([this] { return exchange(); }, journal.keeps_old));
    }
    return let_server_join();
}

std::string Replacement::take_back(Step step, bool was_cancelled)
{
    const bool keeps = !places_.datadir.empty() && !was_cancelled && may_keep_copy(step);
    if (!places_.datadir.empty() && !keeps) {
        log::failure(copies::remove_new_data(places_));
    }
    const auto kept = !keeps
                          ? ""
                          : cat(". The copy stays in ",
                                places_.incoming,
                                ": mmm_clone --resume ",
                                order_.to,
                                " goes on with it, and mmm_restore --remove-old there removes it");
    if (step == Step::emptied) {
        return cat(
            order_.to,
            " has no data now",
            keeps ? kept : cat(": run mmm_clone ", order_.to, " again"));
    }
    if (order_.from_standby) {
        log::failure(cluster_.put_into_standby(Deadline::after(cluster_budget)));
    }
    log::failure(cluster_.ban().let_server_start(Deadline::after(cluster_budget)));
    return cat(order_.to, " was left unchanged", kept);
}

/// Whether it can be used is asked again before that. A full disk would stop the host's own server.
bool Replacement::may_keep_copy(Step step) const
{
    const auto copy = read_kept_copy(places_);
    return copy && copy->check_usable(read_past().value_or(copy->past)) &&
           (step == Step::emptied ||
            copies::free_bytes(places_.datadir) >= model::room_for_copy(0));
}

bool Replacement::keeps_old_data() const
{
    return order_.keeps_old || procedure_->keeps_old_data() ||
           replace::read_journal(order_.database.resource).keeps_old;
}

Result<> Replacement::keep_old_data() const
{
    return replace::keep_and_report_old_data(order_.database.resource, order_.to, places_);
}

void Replacement::remove_old_data() const
{
    if (!keeps_old_data()) {
        log::failure(copies::remove_old_data(places_));
    }
}

replace::ReplacementOrder Replacement::replacement_order()
{
    return {
        .database = order_.database.resource,
        .host = order_.to,
        .server = server_,
        .check =
            [this] {
                return order_.cause.empty() ? check_not_writer()
                                            : replace::confirm_rebuild(order_.database.resource);
            },
        .stop =
            [this] {
                // An exchange that has begun is finished, whoever wants the transfer to end.
                const bool has_begun =
                    replace::read_journal(order_.database.resource).step == Step::replacing;
                return cluster_.ban().stop_server(server_, has_begun ? Stopped() : stopped_);
            },
        .old_data_directory = order_.discard ? "" : copies::place_of_kept_data(places_),
        .transfer = order_.transfer};
}

Result<> Replacement::check_not_writer() const
{
    const auto server = cluster_.ban().read_server(Deadline::after(cluster_budget));
    RETURN_IF_ERROR(server);
    return server->promoted ? procedure_->has_become_writer() : Result<>();
}

Result<> Replacement::exchange()
{
    const auto state = copies::exchange_state(places_);
    if (state == copies::Exchange::done) {
        return {};
    }
    if (state == copies::Exchange::incoming) {
        // Left by a restore, or by an earlier transfer after which this host was not well.
        RETURN_IF_ERROR(keep_old_data());
    }
    return copies::exchange_data(places_);
}

/// Before the server starts, because its agent then tells the other hosts. Again does no harm.
void Replacement::record_rebuild() const
{
    const auto& database = order_.database.resource;
    auto time = wall_clock();
    log::failure(mysql::change_notes(database, [&](model::HostNotes& notes) {
        time = notes.was_just_rebuilt(time) ? notes.rebuilt_at : time;
        notes.rebuilt_at = time;
    }));
    const model::RebuildEntry entry{
        time * 1000,
        order_.to,
        order_.from,
        order_.cause,
        keeps_old_data() ? copies::place_of_kept_data(places_) : ""};
    log::failure(config::HistoryFile(database).append(entry, Deadline::after(cluster_budget)));
}

Result<> Replacement::let_server_join()
{
    if (keeps_old_data()) {
        log::failure(keep_old_data());
    }
    if (!order_.cause.empty()) {
        record_rebuild();
    }
    const auto back = cluster_.ban().let_server_start(Deadline::after(cluster_budget));
    RETURN_IF_ERROR(back);
    return join();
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
    return joined
               ? joined
               : Result<>(std::move(joined).error().during(cat(
                     "the new data is installed, and the old data is in ",
                     keeps_old_data() ? copies::place_of_kept_data(places_) : places_.outgoing)));
}

/// The cluster may still have the state from before the server was stopped.
Result<bool> Replacement::is_so(model::HostState state) const
{
    const auto facts = read_local_facts(server_);
    if (!facts) {
        return false;
    }
    RETURN_IF_ERROR(check_applier(*facts));
    const bool serves = !facts->read_only || (facts->link && facts->link->running());
    return serves || state == model::HostState::admin_offline;
}

} // namespace mmm::transfer
