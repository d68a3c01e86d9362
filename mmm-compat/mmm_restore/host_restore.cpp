// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The data of this host alone, which then follows the writer or waits for the other hosts.
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/json.h"
#include "lib/tools/copies/cluster_marks.h"
#include "lib/tools/copies/copy.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/replace/account_renewal.h"
#include "lib/tools/replace/current_accounts.h"
#include "lib/tools/replace/data_replacement.h"
#include "lib/tools/replace/server_ban.h"
#include "mmm-compat/mmm_restore/restore_context.h"

#include <optional>

namespace mmm::restore {

namespace {

using copies::DataPlaces;
using copies::Restoration;
using copies::RestoredData;
using copies::run_steps;
using copies::ThisHost;

Result<> check_transfer(const ThisHost& host)
{
    return !host.gets_transfer
               ? Result<>()
               : Result<>(Error{
                     Errc::conflict,
                     cat("mmm_clone or mmm_restore --cluster is already replacing the data of ",
                         host.name)});
}

/// Why this host's data must not be replaced now.
Result<> check_host(const RestoreContext& context)
{
    const auto* writer = context.writer();
    if (writer == nullptr) {
        return {};
    }
    if (context.command.order.wish.end.is_given()) {
        return Error{
            Errc::refused,
            cat("the writer ",
                writer->name,
                " is running, so a single host cannot be restored to an earlier point; restore "
                "into a separate directory with --dest-dir, or restore all hosts with --cluster")};
    }
    if (writer->name == context.host.name) {
        return Error{
            Errc::refused,
            cat(writer->name,
                " is the writer: its data is the latest there is; move the writer first "
                "(mmm_control move_role), or restore all hosts with --cluster")};
    }
    return {};
}

/// A host that has more than the writer is quarantined.
Result<> check_can_follow(
    const RestoreContext& context, const model::Backup& backup, const model::Transactions& position)
{
    const auto theirs =
        copies::transactions_of_writer(context.host, Deadline::after(cluster_limit));
    const auto extra =
        position.of_writers().ahead_of(backup.own).ahead_of(theirs.value_or(position));
    return extra.empty()
               ? Result<>()
               : Error{
                     Errc::refused,
                     cat("the restored data would have transactions that the writer lacks (",
                         extra.to_text(),
                         "); give this host the writer's data: mmm_clone ",
                         context.host.name)};
}

Result<> check_leftovers(const RestoreContext& context, const DataPlaces& places)
{
    const auto* self = context.host.roles.find_host(context.host.name);
    auto clean = copies::check_no_old_data(places);
    if (clean || self->running || !context.host.enabled) {
        return clean;
    }
    return Error{
        Errc::conflict,
        cat(clean.error().message,
            ". Before you remove the old data, let the server start with the new data: pcs "
            "resource clear ",
            context.host.roles.database_clone,
            " ",
            context.host.name)};
}

replace::ServerBan ban_of(const ThisHost& host)
{
    return {host.roles.database, host.roles.database_clone, host.name};
}

/// Sets `is_banned` when the server has to be let start again.
replace::DataReplacement replacement_of(const RestoreContext& context, bool& is_banned)
{
    const auto& host = context.host;
    // Hours may have passed since the first check.
    const auto check_again = [&context]() -> Result<> {
        const auto now =
            copies::read_this_host(context.command.database, Deadline::after(cluster_limit));
        RETURN_IF_ERROR(now);
        return check_host({context.command, *now, context.store, context.tell, context.stopped});
    };
    const auto stop = [&context, &is_banned] {
        context.tell(cat("stopping the server of ", context.host.name));
        is_banned = true;
        return ban_of(context.host).stop_server(context.host.server, context.stopped);
    };
    return replace::DataReplacement(
        {.database = host.roles.database,
         .host = host.name,
         .server = host.server,
         .check = check_again,
         .stop = stop,
         .new_data = context.writer() == nullptr ? replace::NewData::goes_back
                                                 : replace::NewData::follows_writer});
}

Result<> set_old_data_aside(const RestoreContext& context, const DataPlaces& places)
{
    context.tell(
        cat("the old data may have rows that no other host has, so it stays in ",
            copies::place_of_kept_data(places),
            " until you type mmm_restore --remove-old"));
    return replace::keep_and_report_old_data(
        context.host.roles.database, context.host.name, places);
}

/// The server is stopped for the exchange only, unless --discard removes the old data first.
Result<RestoredData> replace_data(
    const RestoreContext& context,
    Restoration& restoration,
    const DataPlaces& places,
    const copies::RestorePlace& place,
    bool& is_banned)
{
    const auto& host = context.host;
    auto replacement = replacement_of(context, is_banned);
    RETURN_IF_ERROR(copies::remove_new_data(places));
    RETURN_IF_ERROR(restoration.gather_logs(place, context.tell));
    if (context.command.discard) {
        context.tell(cat("reading ", restoration.backup().name, " before the old data is removed"));
        RETURN_IF_ERROR(restoration.read_backup(context.tell));
        RETURN_IF_ERROR(replacement.discard_old_data([&] { return copies::empty_data(places); }));
    }
    auto data = restoration.make_data(
        places.incoming,
        copies::transactions_of_writer(host, Deadline::after(cluster_limit)),
        context.tell);
    RETURN_IF_ERROR(data);
    RETURN_IF_ERROR(check_can_follow(context, restoration.backup(), data->position.transactions));
    const auto accounts =
        replace::read_current_accounts(host.roles.database, restoration.backup().users);
    RETURN_IF_ERROR(accounts);
    RETURN_IF_ERROR(
        replace::renew_accounts(
            host.server,
            {.path = places.incoming, .catches_up = context.writer() != nullptr},
            *accounts,
            context.stopped,
            context.tell));
    if (context.command.discard) { // the ban has expired if the restore has taken an hour
        RETURN_IF_ERROR(ban_of(host).stop_server(host.server, {}));
    }
    RETURN_IF_ERROR(replacement.install([&] { return copies::exchange_data(places); }));
    // Without a writer the old data may be newer than the backup and its logs.
    const bool may_be_newer =
        context.writer() == nullptr && host.enabled && !context.command.discard;
    if (replacement.keeps_old_data() || may_be_newer) {
        RETURN_IF_ERROR(set_old_data_aside(context, places));
    }
    if (context.writer() == nullptr) {
        RETURN_IF_ERROR(
            copies::note_restore(
                host, {wall_clock(), data->position.transactions, data->last_piece}));
    }
    return data;
}

/// What this host has become; nothing until it takes part again.
std::optional<std::string> word_of(const ThisHost& now)
{
    const auto* self = now.roles.find_host(now.name);
    if (self == nullptr || !self->running) {
        return std::nullopt;
    }
    if (self->promoted) {
        return "is the writer";
    }
    return self->state == model::HostState::online ? std::optional<std::string>("replicates")
                                                   : std::nullopt;
}

std::string place_of_old_data(const DataPlaces& places)
{
    return copies::is_there(places.outgoing) ? places.outgoing : copies::place_of_kept_data(places);
}

/// The old data goes when the host has joined the cluster with the new.
Result<std::string> wait_until_joined(const RestoreContext& context, const DataPlaces& places)
{
    if (!context.host.enabled) {
        return cat(
            "starts with that data when the database is enabled again (pcs resource enable ",
            context.host.roles.database_clone,
            "); its old data is in ",
            place_of_old_data(places),
            " until you remove it (mmm_restore --remove-old)");
    }
    context.tell(cat("waiting until ", context.host.name, " is back in service"));
    const auto deadline = Deadline::after(join_limit);
    while (!deadline.passed() && !context.stopped()) {
        const auto now = context.look_again();
        if (const auto word = now ? word_of(*now) : std::nullopt) {
            const auto removed = copies::remove_old_data(places);
            return removed ? *word : cat(*word, "; ", removed.error().message);
        }
    }
    return Error{
        Errc::timeout,
        cat(context.host.name,
            " has the restored data, but is not back in service yet (see mmm_control why); its old "
            "data is still in ",
            place_of_old_data(places))};
}

Outcome failed_on_host(const RestoreContext& context, const DataPlaces& places, const Error& error)
{
    static_cast<void>(copies::remove_new_data(places));
    if (copies::exchange_state(places) == copies::Exchange::interrupted) {
        return failed(
            {error.code,
             cat(error.message, "; type mmm_restore again to finish replacing the data")});
    }
    const bool has_data = copies::is_there(cat(places.datadir, "/mysql"));
    return failed(
        Error{
            error.code,
            has_data ? error.message
                     : cat(error.message,
                           "; this host has no data now: try again, or mmm_clone ",
                           context.host.name)});
}

} // namespace

Outcome finish_exchange(const RestoreContext& context)
{
    const auto& host = context.host;
    const auto places = copies::places_of(host.server);
    if (!places) {
        return failed(places.error());
    }
    if (context.command.dry_run) {
        return planned(context, "the interrupted replacement of the data would be finished");
    }
    context.tell("finishing the interrupted replacement of the data");
    bool is_banned = false;
    auto finished = run_steps(
        {[&] { return check_transfer(host); },
         [&] {
             return replacement_of(context, is_banned).resume([&] {
                 return copies::exchange_data(*places);
             });
         },
         // Whose data that was is no longer known.
         [&] { return set_old_data_aside(context, *places); },
         [&] { return ban_of(host).let_server_start(Deadline::after(cluster_limit)); }});
    if (!finished) {
        return failed(finished.error());
    }
    const auto joined = wait_until_joined(context, *places);
    if (!joined) {
        return failed(joined.error());
    }
    const auto& word = *joined;
    return {
        .text = context.command.json
                    ? Json::object(
                          {{"backup", ""}, {"host", host.name}, {"position", ""}, {"state", word}})
                          .line()
                    : cat("OK: ",
                          host.name,
                          " has the data of the restore that was interrupted, and ",
                          word,
                          "\n")};
}

Outcome restore_host(const RestoreContext& context)
{
    const auto places = copies::places_of(context.host.server);
    if (!places) {
        return failed(places.error());
    }
    auto allowed = run_steps(
        {[&] { return check_transfer(context.host); },
         [&] { return check_host(context); },
         [&] { return check_leftovers(context, *places); }});
    auto restoration = allowed ? context.plan() : allowed.error();
    if (!restoration) {
        return failed(restoration.error());
    }
    const auto& backup = restoration->backup();
    const auto place = restoration->place_among(*places, context.command.discard);
    allowed = run_steps(
        {[&] { return context.check_mark(backup, context.writer() != nullptr); },
         [&] { return place ? Result<>() : place.error(); },
         [&] { return check_can_follow(context, backup, backup.position.transactions); }});
    if (!allowed) {
        return failed(allowed.error());
    }
    if (context.command.dry_run) {
        return planned(context, *restoration, cat("replaces ", places->datadir));
    }
    // Without a writer this data may become the cluster's.
    if (const auto noted =
            context.writer() != nullptr
                ? Result<>()
                : copies::note_highest_billion(context.host, restoration->highest_billion());
        !noted) {
        return failed(noted.error());
    }
    bool is_banned = false;
    const auto data = replace_data(context, *restoration, *places, *place, is_banned);
    const auto back = is_banned
                          ? ban_of(context.host).let_server_start(Deadline::after(cluster_limit))
                          : Result<>();
    if (!data || !back) {
        return data ? failed(back.error()) : failed_on_host(context, *places, data.error());
    }
    const auto joined = wait_until_joined(context, *places);
    return joined ? restored(context, context.host.name, backup.name, *data, *joined)
                  : failed(joined.error());
}

} // namespace mmm::restore
