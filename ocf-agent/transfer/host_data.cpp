// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/host_data.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/guarded_path.h"
#include "lib/base/text.h"
#include "lib/model/following/following.h"
#include "lib/model/server/privileges.h"
#include "lib/node/host_address.h"
#include "lib/node/log_files.h"
#include "lib/node/observe.h"
#include "lib/tools/copies/backup_tool.h"
#include "lib/tools/copies/copy.h"
#include "lib/tools/copies/disk_space.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/model/copies/copy_way.h"
#include "lib/tools/replace/foreign_data.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace mmm::transfer {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds answer_budget{10000};

/// Seconds; a host that is further behind the writer would keep a master waiting for its data.
constexpr std::int64_t small_lag = 30;

std::string series_text(const std::string& version)
{
    const auto series = model::series_of_version(version);
    return series ? series->to_text() : version;
}

/// How this host's data could be copied, and how much that is.
void look_at_source(const Order& order, model::TransferLook& look)
{
    const auto server = local_server(order);
    const auto source =
        server ? copies::observe_source(*server, order.self, Deadline::after(answer_budget))
               : Result<model::CopySource>(server.error());
    const auto choice = source
                            ? copies::choose_way(*server, *source, Deadline::after(answer_budget))
                            : Result<model::CopyChoice>(source.error());
    if (source) {
        look.data = source->bytes;
    }
    if (!choice) {
        look.way_reason = choice.error().message;
        return;
    }
    const auto facts = transfer::read_local_facts(*server);
    if (const auto fit = facts ? check_applier(*facts) : facts.error(); !fit) {
        look.way_reason = fit.error().message;
        return;
    }
    look.way = model::to_text(choice->way);
    look.way_reason = join(choice->reasons, "; ");
    look.holds_server = choice->stops_server;
    look.holds_commits = choice->holds_commits;
    const auto& link = facts->link;
    look.lags = link && (link->delay_seconds > 0 || link->lag_seconds.value_or(0) > small_lag);
}

/// A new transfer would begin by removing it.
void look_at_kept_copy(const Order& order, model::TransferLook& look)
{
    const auto server = local_server(order);
    const auto places = server ? copies::places_of(*server) : server.error();
    const auto kept = places ? read_kept_copy(*places) : places.error();
    if (kept) {
        const auto bytes = copies::bytes_in_directory(places->incoming);
        look.kept_from = kept->from;
        look.kept_for = wall_clock() - kept->received_at;
        look.free += bytes;
        look.present -= places->inside ? std::min(bytes, look.present) : 0;
    }
}

} // namespace

Result<copies::LocalServer> local_server(const Order& order)
{
    auto accounts = mysql::read_accounts(order.database);
    RETURN_IF_ERROR(accounts);
    return copies::LocalServer{
        .binary = order.database.binary,
        .config = order.database.config,
        .datadir = order.database.datadir,
        .socket = order.database.socket,
        .pid_file = order.database.pid_file,
        .user = order.database.user,
        .additional_parameters = order.database.additional_parameters,
        .account = std::move(accounts->agent),
        .address = mysql::host_address(order.database, order.self).value_or(""),
        .port = order.database.port,
        .effort = order.effort};
}

Result<model::ServerFacts> read_local_facts(const copies::LocalServer& server)
{
    return copies::read_local_facts(server, Deadline::after(answer_budget));
}

Result<net::IpAddress> address_of(const Order& order, const std::string& host)
{
    const auto text = mysql::host_address(order.database, host);
    RETURN_IF_ERROR(text);
    const auto address = net::parse_ip_address(*text);
    return address ? Result<net::IpAddress>(*address)
                   : Result<net::IpAddress>(Error{
                         Errc::bad_on_this_host,
                         cat("the address of ", host, ", \"", *text, "\", is not an IP address")});
}

model::TransferLook look_at_host(const Order& order)
{
    model::TransferLook look{.transfer = order.transfer};
    if (const auto version = copies::installed_version(order.database.binary)) {
        look.version = *version;
        look.series = series_text(*version);
    }
    look.is_lossless = order.database.durability == model::Durability::lossless;
    look.present = copies::bytes_in_directory(order.database.datadir);
    look.free = copies::free_bytes(order.database.datadir);
    if (order.self != order.to) {
        look_at_source(order, look);
    } else {
        look_at_kept_copy(order, look);
        const auto server = local_server(order);
        look.has_foreign_data =
            !server || replace::has_foreign_data(order.database.resource, order.self, *server);
    }
    return look;
}

Result<model::KeptCopy> read_kept_copy(const copies::DataPlaces& places)
{
    const bool is_there = copies::exchange_state(places) == copies::Exchange::incoming;
    return model::KeptCopy::parse(is_there ? read_guarded(copies::note_of_new_data(places)) : "");
}

Result<> write_kept_copy(const copies::DataPlaces& places, const model::KeptCopy& copy)
{
    RETURN_IF_ERROR(mysql::write_back(places.incoming));
    RETURN_IF_ERROR(copies::write_file(copies::note_of_new_data(places), copy.to_text()));
    return mysql::write_back(places.incoming);
}

Result<> check_applier(const model::ServerFacts& facts)
{
    const auto failure = model::lasting_applier_error(facts);
    return failure.empty() ? Result<>() : Error{Errc::refused, failure};
}

} // namespace mmm::transfer
