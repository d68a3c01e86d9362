// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_restore/run_restore.h"

#include "lib/base/cat.h"
#include "lib/base/file_lock.h"
#include "lib/base/json.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/half_exchange.h"
#include "lib/tools/copies/backup_folder.h"
#include "lib/tools/copies/data_mounts.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/machine_share.h"
#include "lib/tools/copies/mmm_tools_file.h"
#include "lib/tools/copies/steps.h"
#include "mmm-compat/mmm_restore/restore_context.h"

#include <sys/un.h>

#include <algorithm>
#include <filesystem>

namespace mmm::restore {

namespace {

/// A directory that was there stays, empty as it was.
void remove_made(const std::string& directory, bool was_there)
{
    for (const auto& name : copies::names_in(directory).value_or({})) {
        static_cast<void>(
            name == "lost+found" ? Result<>() : copies::remove_tree(cat(directory, "/", name)));
    }
    if (!was_there) {
        copies::remove_if_empty(directory);
    }
}

Outcome restore_directory(const RestoreContext& context)
{
    const auto& directory = context.command.destination;
    const bool was_there = copies::is_there(directory);
    const auto names = was_there ? copies::names_in(directory) : std::vector<std::string>();
    if (!names ||
        std::ranges::any_of(*names, [](const auto& name) { return name != "lost+found"; })) {
        return failed(
            names ? Error{Errc::refused, cat("\"", directory, "\" is not empty")} : names.error());
    }
    auto restoration = context.plan();
    if (!restoration) {
        return failed(restoration.error());
    }
    const copies::RestorePlace place{directory, "name a directory on a larger disk"};
    if (const auto fits = restoration->check_space(place); !fits) {
        return failed(fits.error());
    }
    if (context.command.dry_run) {
        return planned(context, *restoration, cat("goes into ", directory));
    }
    const auto gathered = restoration->gather_logs(place, context.tell);
    const auto data =
        !gathered
            ? gathered.error()
            : restoration->make_data(
                  directory,
                  copies::transactions_of_writer(context.host, Deadline::after(cluster_limit)),
                  context.tell);
    if (!data) {
        remove_made(directory, was_there);
        return failed(data.error());
    }
    return restored(
        context,
        context.host.name,
        restoration->backup().name,
        *data,
        cat("the data is in ", directory));
}

Outcome serve(const RestoreContext& context)
{
    const auto& directory = context.command.served;
    const auto& server = context.host.server;
    std::error_code unknown;
    if (!copies::is_there(cat(directory, "/mysql")) ||
        std::filesystem::equivalent(directory, server.datadir, unknown)) {
        return failed(
            {Errc::refused,
             cat("\"", directory, "\" has no data restored by mmm_restore --dest-dir")});
    }
    if (cat(directory, "/", copies::scratch_folder, "/socket").size() >=
        sizeof(sockaddr_un::sun_path)) {
        return failed(
            {Errc::refused,
             cat("the path \"",
                 directory,
                 "\" is too long to hold the server's Unix socket; move the directory to a shorter "
                 "path")});
    }
    const auto lock =
        FileLock::take(cat(directory, "/.mmm-served"), Deadline::after(std::chrono::seconds(1)));
    if (!lock) {
        return failed(lock.error());
    }
    auto scratch = copies::ScratchServer::start(
        server, directory, context.stopped, {.memory = copies::memory_for_copy(server, 0)});
    if (!scratch) {
        return failed(scratch.error());
    }
    context.tell(cat("a server runs until Ctrl-C; reach it with --socket=", scratch->socket()));
    while (!context.stopped()) {
        if (scratch->has_ended(std::chrono::milliseconds(200))) {
            return failed({Errc::tool_failed, cat("the server has ended: ", scratch->errors())});
        }
    }
    const auto ended = scratch->end();
    return ended ? Outcome() : failed(ended.error());
}

Outcome remove_old(const RestoreContext& context)
{
    const auto places = copies::places_of(context.host.server);
    if (!places) {
        return failed(places.error());
    }
    if (context.host.gets_transfer ||
        copies::exchange_state(*places) == copies::Exchange::interrupted) {
        return failed({Errc::conflict, "the data of this host is being replaced"});
    }
    const bool has_copy = copies::is_there(copies::note_of_new_data(*places));
    if (context.command.dry_run) {
        const auto kept = copies::place_of_kept_data(*places);
        return planned(
            context,
            cat(places->outgoing,
                copies::is_there(kept) ? cat(" and ", kept) : "",
                has_copy ? cat(" and ", places->incoming) : "",
                " would be removed"));
    }
    const auto removed = copies::run_steps(
        {[&] { return copies::remove_old_data(*places); },
         [&] { return copies::remove_kept_data(*places); },
         [&] { return has_copy ? copies::remove_new_data(*places) : Result<>(); },
         [&] {
             return cluster::PacemakerTools().delete_permanent_attribute(
                 model::attribute_name("old-data", context.host.roles.database),
                 context.host.name,
                 Deadline::after(cluster_limit));
         }});
    return removed ? Outcome{.text = cat("OK: ", context.host.name, " has no old data any more\n")}
                   : failed(removed.error());
}

Outcome list(const RestoreContext& context)
{
    const auto found = copies::list_backups(context.store);
    if (!found) {
        return failed(found.error());
    }
    std::string text;
    for (const auto& backup : found->backups) {
        const auto position = backup.position.to_text();
        if (context.command.json) {
            text += Json::object({{"name", backup.name},
                                  {"host", backup.host},
                                  {"position", position},
                                  {"partial", Json::text_or_null(backup.partial)}})
                        .line();
        } else {
            text +=
                cat(backup.name,
                    "  ",
                    backup.host,
                    "  up to ",
                    position,
                    backup.partial.empty() ? "" : "  (partial)",
                    "\n");
        }
    }
    return {.text = std::move(text)};
}

Outcome carry_out(const RestoreContext& context)
{
    const auto& command = context.command;
    if (command.list) {
        return list(context);
    }
    if (!command.destination.empty() || !command.served.empty()) {
        return command.served.empty() ? restore_directory(context) : serve(context);
    }
    const auto lock = FileLock::take(
        model::lock_or_socket(context.host.roles.database, ".restoring"),
        Deadline::after(std::chrono::seconds(1)));
    if (!lock) {
        return failed(
            {lock.error().code, cat("another mmm_restore is under way: ", lock.error().message)});
    }
    if (command.removes_old || command.cluster) {
        return command.cluster ? restore_cluster(context) : remove_old(context);
    }
    return copies::is_half_exchanged(context.host.server.datadir) ? finish_exchange(context)
                                                                  : restore_host(context);
}

} // namespace

Outcome run_restore(const RestoreCommand& command, const Tell& tell, const copies::Stopped& stopped)
{
    auto host = copies::read_this_host(command.database, Deadline::after(cluster_limit));
    if (!host) {
        return failed(host.error());
    }
    host->server.effort = command.effort;
    const auto file = copies::read_mmm_tools_file(command.tools_file, host->name);
    const auto settings =
        copies::read_backup_settings(command.settings, command.source, file.backup_directory);
    if (!settings) {
        return failed(settings.error());
    }
    auto outcome = carry_out({command, *host, copies::Store(*settings, stopped), tell, stopped});
    for (const auto& warning : file.warnings) {
        outcome.messages.push_back(cat("warning: ", warning));
    }
    for (const auto& note : command.notes) {
        outcome.messages.push_back(cat("note: ", note));
    }
    return outcome;
}

} // namespace mmm::restore
