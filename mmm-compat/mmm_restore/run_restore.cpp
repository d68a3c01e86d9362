// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_restore/run_restore.h"

#include "lib/base/cat.h"
#include "lib/base/json_text.h"
#include "lib/copies/backup_folder.h"
#include "lib/copies/copy.h"
#include "lib/copies/data_places.h"
#include "lib/copies/file_moves.h"
#include "lib/copies/mmm_tools_file.h"
#include "lib/copies/own_database.h"
#include "lib/copies/replaced_data.h"
#include "lib/copies/scratch_server.h"
#include "lib/copies/steps.h"
#include "lib/model/copies/transfer_state.h"
#include "lib/node/half_exchange.h"

#include <poll.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <ctime>
#include <filesystem>
#include <memory>
#include <optional>

namespace mmm::restore {

namespace {

using copies::DataPlaces;
using copies::Exchange;
using copies::run_steps;
using copies::ThisHost;
using model::Backup;
using model::CopyPosition;
using model::size_text;

constexpr std::chrono::seconds cluster_limit{30};
constexpr std::chrono::minutes stop_limit{15};
constexpr std::chrono::minutes join_limit{10};
constexpr std::chrono::milliseconds look_again{1000};
constexpr std::string_view usual_directory = "/var/backups/mmm-ha";

struct RestoreContext {
    const RestoreCommand& command;
    const ThisHost& host;
    copies::BackupFolder folder;
    std::vector<Backup> chain;
    const Tell& tell;
    const copies::Stopped& stopped;
};

Outcome failed(const Error& error)
{
    return {.messages = {error.message}, .exit_status = exit_failed};
}

const model::Host* find_writer(const model::MmmView& roles)
{
    const auto found = std::ranges::find(roles.hosts, true, &model::Host::promoted);
    return found == roles.hosts.end() ? nullptr : &*found;
}

Result<> check_transfer(const ThisHost& host)
{
    return !host.gets_transfer
               ? Result<>()
               : Result<>(Error{
                     Errc::conflict,
                     cat("mmm_clone is giving ", host.name, " the data of another host already")});
}

/// Why this host's data must not be replaced now.
Result<> check_host(const RestoreContext& context)
{
    const auto* writer = find_writer(context.host.roles);
    if (writer == nullptr) {
        return {};
    }
    if (writer->name == context.host.name) {
        return Error{
            Errc::refused,
            cat(writer->name,
                " is the writer: its data is the latest there is; move the writer first "
                "(mmm_control "
                "move_role), or take the database down on all hosts (pcs resource disable ",
                context.host.roles.database_clone,
                ")")};
    }
    const auto& end = context.command.end;
    if (!end.time.empty() || !end.gtid.empty()) {
        return Error{
            Errc::refused,
            cat("the writer ",
                writer->name,
                " lives, and this host would follow it to the present again; look at the old data "
                "with --dest-dir, or take the database down on all hosts (pcs resource disable ",
                context.host.roles.database_clone,
                ")")};
    }
    return {};
}

/// The data up to where it is wanted, in a directory that a server can start on.
Result<CopyPosition> make_data(const RestoreContext& context, const std::string& directory)
{
    const auto& server = context.host.server;
    context.tell(cat("unpacking ", context.chain.back().name));
    auto unpacked =
        copies::unpack_backup(server, context.folder, context.chain, directory, context.stopped);
    if (!unpacked) {
        return std::move(unpacked).error();
    }
    auto position = context.chain.back().position;
    if (!context.command.logs.empty()) {
        const auto logs = copies::logs_in(context.command.logs);
        if (!logs) {
            return logs.error();
        }
        context.tell(cat("going on with ", logs->size(), " binary logs"));
        auto replayed = copies::replay_logs(
            server, directory, position, *logs, context.command.end, context.stopped);
        if (!replayed) {
            return replayed;
        }
        position = std::move(*replayed);
    }
    context.tell("checking the data");
    return copies::finish_copy(
        server,
        context.chain.front().way,
        directory,
        copies::transactions_of_writer(context.host, Deadline::after(cluster_limit)),
        context.stopped);
}

Result<> check_room(const RestoreContext& context, const DataPlaces& places)
{
    std::error_code failed;
    const auto room = std::filesystem::space(places.datadir, failed);
    const auto needed = context.chain.front().data_bytes;
    if (failed || context.command.discard || room.available >= needed) {
        return {};
    }
    return Error{
        Errc::refused,
        cat("the data has ",
            size_text(needed),
            ", and ",
            size_text(room.available),
            " are free beside the old data; with --discard the old data goes first")};
}

/// The server is away for the exchange only, unless the old data has to go before.
Result<CopyPosition> replace_data(const RestoreContext& context, const DataPlaces& places)
{
    const auto stop_server = [&] {
        context.tell(cat("stopping the server of ", context.host.name));
        auto kept = copies::keep_own_transactions(context.host.roles.database, context.host.server);
        return kept ? copies::take_server_away(context.host, Deadline::after(stop_limit)) : kept;
    };
    if (auto cleared = copies::remove_new_data(places); !cleared) {
        return std::move(cleared).error();
    }
    // In the data directory itself the new data would look like a database.
    const bool before = context.command.discard || places.inside;
    if (before) {
        auto stopped = stop_server();
        if (stopped && context.command.discard) {
            stopped = copies::empty_data(places);
        }
        if (!stopped) {
            return std::move(stopped).error();
        }
    }
    auto position = make_data(context, places.incoming);
    if (!position) {
        return position;
    }
    const auto& database = context.host.roles.database;
    auto exchanged = run_steps(
        {[&] { return before ? Result<>() : stop_server(); },
         [&] { return copies::exchange_data(places); },
         [&] { return copies::forget_replaced_data(database); }});
    return exchanged ? position : Result<CopyPosition>(std::move(exchanged).error());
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

/// The old data goes when the host has joined the cluster with the new.
std::string wait_until_joined(const RestoreContext& context, const DataPlaces& places)
{
    if (!context.host.enabled) {
        return cat(
            "starts with it when the database is up again (pcs resource enable ",
            context.host.roles.database_clone,
            "); its old data is in ",
            places.outgoing,
            " until you remove it");
    }
    context.tell(cat("waiting until ", context.host.name, " takes part again"));
    const auto deadline = Deadline::after(join_limit);
    while (!deadline.passed() && !context.stopped()) {
        const auto now =
            copies::read_this_host(context.command.database, Deadline::after(cluster_limit));
        const auto word = now ? word_of(*now) : std::nullopt;
        if (word) {
            const auto removed = copies::remove_old_data(places);
            return removed ? *word : cat(*word, "; ", removed.error().message);
        }
        ::poll(nullptr, 0, static_cast<int>(look_again.count()));
    }
    return cat(
        "does not take part yet (mmm_control why says why); its old data is still in ",
        places.outgoing);
}

/// An earlier restore was ended while the data changed places: what is complete goes into its
/// place.
Outcome finish_exchange(const RestoreContext& context)
{
    const auto& host = context.host;
    const auto places = copies::places_of(host.server);
    if (!places) {
        return failed(places.error());
    }
    if (context.command.dry_run) {
        return {
            .text = "Plan: the exchange of data that was interrupted is finished. Nothing is "
                    "changed.\n"};
    }
    context.tell("finishing the exchange of data that was interrupted");
    auto finished = run_steps(
        {[&] { return check_transfer(host); },
         [&] { return copies::take_server_away(host, Deadline::after(stop_limit)); },
         [&] { return copies::exchange_data(*places); },
         [&] { return copies::forget_replaced_data(host.roles.database); },
         [&] { return copies::let_server_back(host, Deadline::after(cluster_limit)); }});
    if (!finished) {
        return failed(finished.error());
    }
    const auto word = wait_until_joined(context, *places);
    return {
        .text = context.command.json
                    ? cat(R"({"backup":"","host":)",
                          json_text(host.name),
                          R"(,"position":"","state":)",
                          json_text(word),
                          "}\n")
                    : cat("OK: ",
                          host.name,
                          " has the data of the restore that was interrupted, and ",
                          word,
                          "\n")};
}

Outcome done(const RestoreContext& context, const CopyPosition& position, const std::string& word)
{
    const auto& name = context.chain.back().name;
    if (context.command.json) {
        return {
            .text =
                cat(R"({"backup":)",
                    json_text(name),
                    R"(,"host":)",
                    json_text(context.host.name),
                    R"(,"position":)",
                    json_text(position.to_text()),
                    R"(,"state":)",
                    json_text(word),
                    "}\n")};
    }
    return {
        .text =
            cat("OK: ",
                context.host.name,
                " has the data of ",
                name,
                ", up to ",
                position.to_text(),
                ", and ",
                word,
                "\n")};
}

Outcome restore_host(const RestoreContext& context)
{
    const auto places = copies::places_of(context.host.server);
    if (!places) {
        return failed(places.error());
    }
    const auto allowed = run_steps(
        {[&] { return check_transfer(context.host); },
         [&] { return check_host(context); },
         [&] { return check_room(context, *places); }});
    if (!allowed) {
        return failed(allowed.error());
    }
    if (copies::exchange_state(*places) == Exchange::done) {
        const auto* self = context.host.roles.find_host(context.host.name);
        const bool runs = self != nullptr && self->running;
        return failed(Error{
            Errc::conflict,
            cat("an earlier exchange of data has left \"",
                places->outgoing,
                "\"; ",
                runs || !context.host.enabled
                    ? std::string()
                    : cat("let the server start with the new data (pcs resource clear ",
                          context.host.roles.database_clone,
                          " ",
                          context.host.name,
                          "); "),
                "if this host is well, remove the old data")});
    }
    if (context.command.dry_run) {
        return {
            .text =
                cat("Plan: the data of ",
                    context.chain.back().name,
                    " (",
                    context.chain.back().host,
                    ", up to ",
                    context.chain.back().position.to_text(),
                    ") takes the place of ",
                    places->datadir,
                    ". Nothing is changed.\n")};
    }
    const auto position = replace_data(context, *places);
    const auto back = copies::let_server_back(context.host, Deadline::after(cluster_limit));
    if (!position) {
        static_cast<void>(copies::remove_new_data(*places));
        const bool has_data = copies::is_there(cat(places->datadir, "/mysql"));
        return failed(Error{
            position.error().code,
            has_data ? position.error().message
                     : cat(position.error().message,
                           "; this host has no data now: try again, or mmm_clone ",
                           context.host.name)});
    }
    if (!back) {
        return failed(back.error());
    }
    return done(context, *position, wait_until_joined(context, *places));
}

Outcome restore_data(const RestoreContext& context)
{
    const auto& directory = context.command.destination;
    if (copies::is_there(directory) && !std::filesystem::is_empty(directory)) {
        return failed(Error{Errc::refused, cat("\"", directory, "\" is not empty")});
    }
    const auto position = make_data(context, directory);
    return position ? done(context, *position, cat("it is in ", directory))
                    : failed(position.error());
}

Outcome list(const std::vector<Backup>& backups)
{
    std::string text;
    for (const auto& backup : backups) {
        text += cat(backup.name, "  ", backup.host, "  up to ", backup.position.to_text(), "\n");
    }
    return {.text = std::move(text)};
}

/// "2026-12-18 05:30:00", local time.
std::optional<std::int64_t> seconds_of(const std::string& time)
{
    std::tm parts{};
    parts.tm_isdst = -1;
    const auto* end = ::strptime(time.c_str(), "%Y-%m-%d %H:%M:%S", &parts);
    return end != nullptr && *end == '\0' ? std::optional<std::int64_t>(std::mktime(&parts))
                                          : std::nullopt;
}

/// The backup that is meant, with all that it builds on: one from before the point in time.
Result<std::vector<Backup>>
choose_backup(const RestoreCommand& command, const std::vector<Backup>& backups)
{
    model::RestoreEnd end;
    if (!command.end.time.empty()) {
        end.time = seconds_of(command.end.time);
        if (!end.time) {
            return Error{
                Errc::bad_parameter,
                cat("\"", command.end.time, "\" is no time; like \"2026-12-18 05:30:00\"")};
        }
    }
    if (!command.end.gtid.empty()) {
        auto last = model::Transactions::parse(command.end.gtid);
        if (!last) {
            return std::move(last).error();
        }
        end.transactions = std::move(*last);
    }
    auto chain = model::chain_of(backups, command.backup);
    const auto before = model::backups_before(backups, end);
    if (!chain || std::ranges::count(before, chain->back().name, &Backup::name) > 0) {
        return chain;
    }
    if (command.backup.empty() && !before.empty()) {
        return model::chain_of(before, "");
    }
    return Error{
        Errc::refused,
        cat(chain->back().name,
            " has changes from after that point already; only an older backup can go on to there")};
}

std::string directory_of(const RestoreCommand& command, const copies::MmmToolsFile& file)
{
    if (!command.source.empty()) {
        return command.source;
    }
    return file.backup_directory.empty() ? std::string(usual_directory) : file.backup_directory;
}

} // namespace

Outcome run_restore(const RestoreCommand& command, const Tell& tell, const copies::Stopped& stopped)
{
    const auto host = copies::read_this_host(command.database, Deadline::after(cluster_limit));
    if (!host) {
        return failed(host.error());
    }
    const auto file = copies::read_mmm_tools_file(command.tools_file, host->name);
    const copies::BackupFolder folder(directory_of(command, file));
    if (!command.list && command.destination.empty() &&
        copies::is_half_exchanged(host->server.datadir)) {
        return finish_exchange({command, *host, folder, {}, tell, stopped});
    }
    const auto backups = folder.list();
    if (!backups) {
        return failed(backups.error());
    }
    if (command.list) {
        return list(*backups);
    }
    auto chain = choose_backup(command, *backups);
    if (!chain) {
        return failed(chain.error());
    }
    const RestoreContext context{command, *host, folder, std::move(*chain), tell, stopped};
    auto outcome = command.destination.empty() ? restore_host(context) : restore_data(context);
    for (const auto& warning : file.warnings) {
        outcome.messages.push_back(cat("warning: ", warning));
    }
    for (const auto& note : command.notes) {
        outcome.messages.push_back(cat("note: ", note));
    }
    return outcome;
}

} // namespace mmm::restore
