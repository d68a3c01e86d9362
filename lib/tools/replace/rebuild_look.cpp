// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/replace/rebuild_look.h"

#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/config/history_file.h"
#include "lib/model/following/stopped_replicas.h"
#include "lib/node/agent_state.h"
#include "lib/node/binlog_archive.h"
#include "lib/node/configured_settings.h"
#include "lib/node/defect_file.h"
#include "lib/node/log_files.h"
#include "lib/node/mount_points.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "lib/node/term_store.h"
#include "lib/tools/copies/data_mounts.h"
#include "lib/tools/copies/data_places.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/server_files.h"
#include "lib/tools/copies/transaction_reader.h"
#include "lib/tools/model/copies/backup_set.h"
#include "lib/tools/model/stranded/sql_text.h"

#include <algorithm>
#include <filesystem>

namespace mmm::replace {

namespace {

Deadline time_for_a_look()
{
    return Deadline::after(std::chrono::seconds(20));
}

/// MySQL's crash recovery marks a file as closed without giving it an end.
Result<clone::LoggedSpan> read_span(const std::string& file, bool has_crashed = false)
{
    auto reader = copies::TransactionReader::open(file);
    RETURN_IF_ERROR(reader);
    clone::LoggedSpan span{reader->before(), reader->before()};
    for (;;) {
        const auto next = reader->next();
        RETURN_IF_ERROR(next);
        if (!*next) {
            return reader->is_cut_short() && !has_crashed
                       ? Error{Errc::malformed_input, cat(file, " has lost its end")}
                       : Result(span);
        }
        span.after = span.after.merged_with((*next)->gtid);
    }
}

/// The file that the server has begun after its crash; without one, the file of the crash.
std::string file_of_recovery(const model::OwnTerm& term)
{
    const auto files = mysql::files_of(term.log);
    const auto crashed = std::ranges::find(files, std::filesystem::path(term.crashed_in));
    return files.end() - crashed > 1 ? std::next(crashed)->string() : term.crashed_in;
}

/// MariaDB's crash recovery finishes DDL that was under way, and logs it first, without a time.
model::Transactions logged_by_recovery(const model::OwnTerm& term)
{
    model::Transactions logged;
    auto reader = copies::TransactionReader::open(file_of_recovery(term));
    while (reader) {
        const auto next = reader->next().value_or(std::nullopt);
        if (!next || next->time != 0) {
            break;
        }
        logged = logged.merged_with(next->gtid);
    }
    return logged;
}

/// A folder or a link that cannot be read may have anything.
bool may_hold_files(const std::string& path)
{
    std::error_code failed;
    const auto status = std::filesystem::symlink_status(path, failed);
    if (std::filesystem::is_regular_file(status) || std::filesystem::is_socket(status)) {
        return false;
    }
    const auto names = copies::names_in(path);
    return !names || !names->empty();
}

bool has_tables(const std::string& datadir)
{
    const auto names = copies::names_in(datadir);
    return !names || std::ranges::any_of(*names, [&](const std::string& name) {
        return copies::is_data(name) && (may_hold_files(cat(datadir, "/", name)) ||
                                         name.starts_with("ibdata") || name.ends_with(".ibd"));
    });
}

Result<> look_at_files(const copies::LocalServer& server, clone::RebuildSituation& at)
{
    at.data_place = copies::place_of_data(server.datadir);
    at.missing_mount = copies::missing_mount(server.datadir);
    if (!at.missing_mount.empty() || at.data_place != at.notes.data_place) {
        return {}; // the directory itself may be on the missing disk
    }
    const auto places = copies::places_of(server);
    const auto files = places ? copies::read_server_files(server) : places.error();
    RETURN_IF_ERROR(files);
    at.old_data = copies::is_there(places->outgoing) ? places->outgoing : "";
    if (!at.self.facts) {
        const auto base = std::filesystem::path(server.datadir) / files->binary_log;
        const auto logs = mysql::files_of(base);
        at.missing_mount =
            copies::missing_mount(base.parent_path()); // the log may have its own disk
        at.is_empty = !at.self.unread && logs.empty() && !has_tables(places->datadir);
        at.last_log =
            logs.empty() ? Error{Errc::refused, "its binary log is gone"} : read_span(logs.back());
    }
    if (const auto& file = at.notes.term.crashed_in; !file.empty()) {
        if (const auto span = read_span(file, true)) {
            at.crashed_log = {
                span->before, span->after.merged_with(logged_by_recovery(at.notes.term))};
        }
    }
    return {};
}

model::HostFacts look_at_own_server(const mysql::Settings& settings, const std::string& name)
{
    const auto server = mysql::connect_local(settings, time_for_a_look());
    auto self = server ? mysql::observe_fully(settings, name, **server, time_for_a_look())
                       : model::HostFacts();
    self.name = name;
    // A server that runs and does not answer may acknowledge, and has more than its binary log.
    self.unread =
        self.unread || (!self.facts && (server || server.error().code != Errc::unreachable));
    return self;
}

Result<db::Connection>
connect_to(const mysql::Settings& settings, const std::string& name, const db::Account& account)
{
    const auto endpoint = mysql::endpoint_of(settings, name);
    RETURN_IF_ERROR(endpoint);
    return db::Connection::open(*endpoint, account, time_for_a_look());
}

/// MariaDB has no gtid_purged.
Result<model::Transactions> read_start_of_log(Result<db::Connection> connection)
{
    RETURN_IF_ERROR(connection);
    const auto logs = connection->query("SHOW BINARY LOGS");
    RETURN_IF_ERROR(logs);
    const auto start = connection->query(
        cat("SELECT IFNULL(BINLOG_GTID_POS(",
            connection->quoted(logs->text(0, "Log_name")),
            ", 4), 'unknown') AS start"));
    RETURN_IF_ERROR(start);
    return model::Transactions::parse(start->text(0, "start"));
}

std::vector<clone::OtherReplica>
look_at_other_replicas(const mysql::Settings& settings, const copies::ThisHost& host)
{
    std::vector<std::string> names;
    for (const auto& other : host.roles.hosts) {
        if (other.name != host.name && other.running && !other.promoted &&
            other.why() != model::HostReason::quarantine &&
            model::why_data_is_partial(other).empty()) {
            names.push_back(other.name);
        }
    }
    std::vector<clone::OtherReplica> replicas;
    for (const auto& other : mysql::observe_hosts(settings, names, time_for_a_look())) {
        if (!other.facts) {
            continue;
        }
        const auto start =
            other.facts->family == model::ServerFamily::mysql
                ? other.facts->purged
                : read_start_of_log(connect_to(settings, other.name, host.server.account));
        replicas.push_back({other, start ? std::optional(*start) : std::nullopt});
    }
    return replicas;
}

Result<std::vector<std::string>> read_databases(Result<db::Connection> connection)
{
    RETURN_IF_ERROR(connection);
    const auto rows = connection->query("SHOW DATABASES");
    RETURN_IF_ERROR(rows);
    std::vector<std::string> names;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        // Older servers list any directory, such as "#mysql50#lost+found".
        if (const auto& name = rows->text(row, "Database"); model::may_be_schema(name)) {
            names.push_back(name);
        }
    }
    return names;
}

Result<> look_at_differences(
    const mysql::Settings& settings, const copies::ThisHost& host, clone::RebuildSituation& at)
{
    if (!at.self.facts || !at.writer.facts) {
        return {};
    }
    if (model::has_failed_applier(*at.self.facts)) {
        at.replicas = look_at_other_replicas(settings, host);
    }
    const auto own = read_databases(host.server.connect(time_for_a_look()));
    RETURN_IF_ERROR(own);
    const auto shared = read_databases(connect_to(settings, at.writer.name, host.server.account));
    RETURN_IF_ERROR(shared);
    at.own_databases = *own;
    std::erase_if(at.own_databases, [&](const auto& name) { return contains(*shared, name); });
    return {};
}

} // namespace

Result<clone::RebuildSituation> look_for_rebuild(const copies::ThisHost& host)
{
    const auto settings = mysql::configured_settings(host.roles.definition);
    const auto notes = mysql::read_host_notes(settings.resource);
    const auto term =
        notes ? mysql::TermStore(settings).read_last(time_for_a_look()) : notes.error();
    RETURN_IF_ERROR(term);
    const auto role = mysql::read_agent_state(settings.resource).role;

    clone::RebuildSituation at;
    at.cluster = host.view;
    at.roles = host.roles;
    at.notes = *notes;
    at.term = *term;
    at.now = wall_clock();
    at.is_bystander = contains(settings.bystanders, host.name) || !role.bystander.empty();
    const auto defect = mysql::read_defect(settings);
    at.is_place_purged = defect && defect->kind == model::Defect::Kind::purged_log;
    at.self = look_at_own_server(settings, host.name);
    at.self.quarantined = role.quarantine || notes->quarantine;
    RETURN_IF_ERROR(look_at_files(host.server, at));
    if (const auto writer = host.roles.writer(); !writer.empty()) {
        at.writer = mysql::observe_hosts(settings, {writer}, time_for_a_look()).front();
    }
    RETURN_IF_ERROR(look_at_differences(settings, host, at));
    for (const auto& entry : config::HistoryFile(settings.resource).read().value_or({})) {
        if (const auto* move = std::get_if<model::MoveEntry>(&entry)) {
            at.last_known_move = move->number;
        }
    }
    return at;
}

Result<bool> confirms_damage(const copies::ThisHost& host)
{
    auto names =
        clone::suspected_table(mysql::read_agent_state(host.roles.database).clients.damaged_file);
    if (names.empty()) {
        return false;
    }
    auto connection = host.server.connect(Deadline::after(std::chrono::days(1)));
    RETURN_IF_ERROR(connection);
    for (auto& name : names) {
        if (name.contains('@')) { // "@002d" is a hyphen
            const auto decoded = connection->query(
                cat("SELECT CONVERT(CONVERT(BINARY ",
                    connection->quoted(name),
                    " USING filename) USING utf8) AS name"));
            RETURN_IF_ERROR(decoded);
            name = decoded->text(0, "name");
        }
    }
    const auto rows = connection->query(
        cat("CHECK TABLE ", model::sql_name(names.front()), ".", model::sql_name(names.back())));
    RETURN_IF_ERROR(rows);
    return !rows->empty() && rows->text(rows->size() - 1, "Msg_text") == "Corrupt";
}

Result<> confirm_rebuild(const std::string& database)
{
    const auto host = copies::read_this_host(database, time_for_a_look());
    const auto at = host ? look_for_rebuild(*host) : host.error();
    RETURN_IF_ERROR(at);
    if (!mysql::configured_settings(host->roles.definition).rebuilds) {
        return Error{Errc::refused, "rebuild=auto was switched off meanwhile"};
    }
    if (const auto obstacle = clone::obstacle_to_rebuild(*at)) {
        return Error{Errc::refused, obstacle->cause};
    }
    if (clone::has_more_than_writer(*at)) {
        const auto kept =
            mysql::keep_binlog_tail(at->notes.term.log, file_of_recovery(at->notes.term));
        RETURN_IF_ERROR(kept);
        log::notice(cat("this host's unconfirmed transactions are kept in ", *kept));
    }
    // A host that is away may have transactions of this one's last term.
    return mysql::change_notes(database, [](model::HostNotes& notes) {
        notes.has_lost_own = notes.has_lost_own || notes.term.is_last;
    });
}

} // namespace mmm::replace
