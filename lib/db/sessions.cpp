// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/sessions.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/db/preflight_queries.h"
#include "lib/model/server/server_text.h"
#include "lib/model/server/server_version.h"
#include "lib/model/writer/writer_plans.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>

namespace mmm::db {

namespace {

constexpr unsigned no_such_thread = 1094;

/// The process list has a port behind the host, unless the client uses the socket.
std::string host_of_session(const Rows& sessions, std::size_t row)
{
    constexpr std::string_view mapped = "::ffff:";
    std::string_view host = sessions.text(row, "Host");
    host.remove_prefix(host.starts_with(mapped) ? mapped.size() : 0);
    return std::string(host.substr(0, host.rfind(':')));
}

/// The host, if that session reads the binary log.
std::optional<std::string> log_reader_in(const Rows& sessions, std::size_t row)
{
    if (!sessions.text(row, "Command").starts_with("Binlog Dump")) {
        return std::nullopt;
    }
    return host_of_session(sessions, row);
}

/// Statements that only read hold up nobody (facts of read_only: a running SELECT lets it through).
bool only_reads(std::string_view statement)
{
    const auto word = model::first_keyword(statement);
    return word == "select" || word == "show" || word == "set" || word == "use" ||
           word == "explain" || word == "describe" || word == "desc" || word == "commit" ||
           word == "rollback" || word == "begin" || word == "start";
}

bool is_query(const Rows& sessions, std::size_t row)
{
    const auto word = model::first_keyword(sessions.text(row, "Info"));
    return word == "select" || word == "show";
}

/// A SELECT can call a function that writes, and then commits like any other statement.
bool may_be_committing(const Rows& sessions, std::size_t row)
{
    const auto state = to_lower(sessions.text(row, "State"));
    const bool reads = is_query(sessions, row);
    return runs_statement(sessions, row) &&
           (!reads || state == "commit" || state == "query end" || state.contains("semi-sync"));
}

bool is_local_host(std::string_view host)
{
    return host == "localhost" || host == "::1" || host.starts_with("127.");
}

bool logs_in(const model::ClientSession& session)
{
    return session.user == "unauthenticated user";
}

/// MariaDB ends all sessions of a user by one statement. These are taken out of `sessions`; those
/// of a user whom the server refuses stay.
void end_by_users(Connection& connection, std::vector<model::ClientSession>& sessions)
{
    if (!model::is_mariadb(connection.server_version())) {
        return;
    }
    std::map<std::string, std::size_t> counts;
    for (const auto& session : sessions) {
        counts[session.user] += !logs_in(session) && !session.shares_user ? 1U : 0U;
    }
    for (const auto& counted : counts) {
        if (counted.second > model::few_sessions &&
            connection.execute(cat("KILL CONNECTION USER ", connection.quoted(counted.first)))) {
            std::erase_if(sessions, [&](const auto& one) { return one.user == counted.first; });
        }
    }
}

std::string longest_work_of_applier(const Rows& sessions)
{
    std::string doing;
    std::int64_t longest = -1;
    for (std::size_t row = 0; row < sessions.size(); ++row) {
        const auto& state = sessions.text(row, "State");
        const auto words = to_lower(state);
        const bool rests = (words.starts_with("waiting for") && !words.ends_with(" lock")) ||
                           words.contains("has read all relay log") ||
                           words.starts_with("queueing") || words.starts_with("connecting") ||
                           sessions.text(row, "Command") == "Daemon";
        const auto time = parse_number<std::int64_t>(sessions.text(row, "Time")).value_or(0);
        if (sessions.text(row, "User") == "system user" && !rests && time > longest) {
            const auto& statement = sessions.text(row, "Info");
            longest = time;
            doing = statement.empty()
                        ? state
                        : cat(model::statement_without_values(statement), " (", state, ")");
        }
    }
    return doing;
}

} // namespace

Result<Rows> list_processes(Connection& connection)
{
    return connection.query("SHOW PROCESSLIST");
}

bool stops_replication(const Rows& sessions, std::size_t row)
{
    const auto statement = to_lower(sessions.text(row, "Info"));
    return statement.starts_with("stop slave") || statement.starts_with("stop replica");
}

bool is_client_session(const Rows& sessions, std::size_t row)
{
    const auto command = sessions.text(row, "Command");
    const auto user = sessions.text(row, "User");
    return user != "system user" && user != "event_scheduler" &&
           !command.starts_with("Binlog Dump") && command != "Daemon" && command != "Killed" &&
           !command.starts_with("Slave");
}

bool runs_statement(const Rows& sessions, std::size_t row)
{
    // Between two statements of a procedure there is no text. Scheduled events run as "Connect".
    const auto& command = sessions.text(row, "Command");
    return command != "Sleep" && (command != "Connect" || !sessions.text(row, "Info").empty());
}

std::vector<model::ClientSession> client_sessions_in(const Rows& sessions, std::uint64_t own)
{
    std::vector<model::ClientSession> clients;
    std::set<std::string> own_users;
    for (std::size_t row = 0; row < sessions.size(); ++row) {
        const auto id = parse_number<std::uint64_t>(sessions.text(row, "Id")).value_or(0);
        const auto& command = sessions.text(row, "Command");
        if (id == own || command.starts_with("Binlog Dump")) {
            own_users.insert(sessions.text(row, "User"));
        } else if (is_client_session(sessions, row)) {
            const std::chrono::seconds time(
                parse_number<std::int64_t>(sessions.text(row, "Time")).value_or(0));
            const std::string_view host = sessions.text(row, "Host");
            clients.push_back(
                {.id = id,
                 .user = sessions.text(row, "User"),
                 .idle = command == "Sleep" ? std::optional(time) : std::nullopt,
                 .commits = model::first_keyword(sessions.text(row, "Info")) == "commit",
                 .is_local = is_local_host(host_of_session(sessions, row)),
                 .host = host_of_session(sessions, row),
                 .port = parse_number<std::uint16_t>(host.substr(host.rfind(':') + 1)).value_or(0),
                 .running = runs_statement(sessions, row) ? std::optional(time) : std::nullopt,
                 .may_be_committing = may_be_committing(sessions, row)});
        }
    }
    for (auto& client : clients) {
        client.shares_user = own_users.contains(client.user);
    }
    return clients;
}

Result<std::vector<model::ClientSession>> read_client_sessions(Connection& connection)
{
    auto sessions = list_processes(connection);
    if (!sessions) {
        return std::move(sessions).error().during("listing client sessions");
    }
    return client_sessions_in(*sessions, connection.id());
}

Result<> end_sessions(Connection& connection, const std::vector<model::ClientSession>& sessions)
{
    for (const auto& session : sessions) {
        auto killed = connection.execute(cat("KILL CONNECTION ", session.id));
        if (!killed && connection.last_error_number() != no_such_thread) {
            return std::move(killed).error().during("ending a client session");
        }
    }
    return {};
}

Result<int> end_client_sessions(Connection& connection)
{
    auto sessions = read_client_sessions(connection);
    RETURN_IF_ERROR(sessions);
    const auto count = static_cast<int>(sessions->size());
    end_by_users(connection, *sessions);
    const auto ended = end_sessions(connection, *sessions);
    RETURN_IF_ERROR(ended);
    return count;
}

Result<> end_sessions_of_applications(Connection& connection, const std::string& replication_user)
{
    // Nobody knows yet whose a session is that logs in. That takes a millisecond, as a rule.
    constexpr int most_looks = 8;
    auto sessions = read_client_sessions(connection);
    for (int looks = 1; sessions && looks < most_looks && std::ranges::any_of(*sessions, logs_in);
         ++looks) {
        pause_for(std::chrono::milliseconds(1));
        sessions = read_client_sessions(connection);
    }
    RETURN_IF_ERROR(sessions);
    std::erase_if(*sessions, [&](const model::ClientSession& session) {
        return session.shares_user || session.user == replication_user;
    });
    end_by_users(connection, *sessions);
    return end_sessions(connection, *sessions);
}

Result<model::ApplierWork> read_applier_work(Connection& connection)
{
    const auto sessions = list_processes(connection);
    if (!sessions) {
        return Error(sessions.error()).during("checking what the replication SQL thread is doing");
    }
    model::ApplierWork work;
    work.doing = longest_work_of_applier(*sessions);
    auto tables = read_tables_without_key(connection);
    RETURN_IF_ERROR(tables);
    const auto is_named = [&](const std::string& table) {
        return work.doing.contains(table.substr(table.find('.') + 1));
    };
    if (std::ranges::any_of(*tables, is_named)) {
        std::erase_if(*tables, std::not_fn(is_named));
    }
    constexpr std::size_t enough = 3;
    tables->resize(std::min(tables->size(), enough));
    work.tables_without_key = *std::move(tables);
    return work;
}

Result<model::ServerOptions> read_applier_variables(Connection& connection)
{
    auto rows = connection.query(
        "SHOW GLOBAL VARIABLES WHERE Variable_name LIKE '%parallel%'"
        " OR Variable_name LIKE '%preserve_commit_order' OR Variable_name "
        "LIKE '%dependency_tracking'");
    if (!rows) {
        return std::move(rows).error().during("reading the settings of parallel replication");
    }
    model::ServerOptions variables;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        variables[to_lower(rows->text(row, "Variable_name"))] = rows->text(row, "Value");
    }
    return variables;
}

Result<std::vector<std::string>> read_log_readers(Connection& connection)
{
    auto sessions = list_processes(connection);
    if (!sessions) {
        return std::move(sessions).error().during("listing the replicas");
    }
    std::vector<std::string> hosts;
    for (std::size_t row = 0; row < sessions->size(); ++row) {
        if (auto host = log_reader_in(*sessions, row)) {
            hosts.push_back(*std::move(host));
        }
    }
    std::ranges::sort(hosts);
    return hosts;
}

Result<std::vector<std::uint16_t>> read_ports_of_log_readers(Connection& connection)
{
    auto sessions = list_processes(connection);
    if (!sessions) {
        return std::move(sessions).error().during("listing the replicas");
    }
    std::vector<std::uint16_t> ports;
    for (std::size_t row = 0; row < sessions->size(); ++row) {
        const std::string_view host = sessions->text(row, "Host");
        const auto port = parse_number<std::uint16_t>(host.substr(host.rfind(':') + 1));
        if (port && log_reader_in(*sessions, row)) {
            ports.push_back(*port);
        }
    }
    return ports;
}

Result<int> end_log_readers(Connection& connection, const std::vector<std::string>& hosts)
{
    const auto sessions = list_processes(connection);
    RETURN_IF_ERROR(sessions);
    std::vector<model::ClientSession> readers;
    for (std::size_t row = 0; row < sessions->size(); ++row) {
        const auto host = log_reader_in(*sessions, row);
        const auto id = parse_number<std::uint64_t>(sessions->text(row, "Id"));
        if (host && id && contains(hosts, *host)) {
            readers.emplace_back().id = *id;
        }
    }
    RETURN_IF_ERROR(end_sessions(connection, readers));
    return static_cast<int>(readers.size());
}

Result<bool> has_unfinished_dump(Connection& connection)
{
    const auto sessions = list_processes(connection);
    RETURN_IF_ERROR(sessions);
    for (std::size_t row = 0; row < sessions->size(); ++row) {
        if (sessions->text(row, "State") == "Waiting to finalize termination") {
            return true;
        }
    }
    return false;
}

Result<bool> is_replication_being_stopped(Connection& connection)
{
    const auto sessions = list_processes(connection);
    RETURN_IF_ERROR(sessions);
    for (std::size_t row = 0; row < sessions->size(); ++row) {
        if (stops_replication(*sessions, row)) {
            return true;
        }
    }
    return false;
}

Result<> change_connection_limit(Connection& connection, int by)
{
    auto done =
        connection.execute(cat("SET GLOBAL max_connections=@@global.max_connections+(", by, ")"));
    return done ? std::move(done)
                : Result<>(std::move(done).error().during("changing max_connections"));
}

std::optional<model::Blocker> blocker_in(const Rows& sessions, std::size_t row)
{
    using Kind = model::Blocker::Kind;
    if (!is_client_session(sessions, row)) {
        return std::nullopt;
    }
    const auto number = [&](std::string_view column) {
        return parse_number<std::uint64_t>(sessions.text(row, column)).value_or(0);
    };
    const auto statement = sessions.text(row, "INFO");
    const bool runs = sessions.text(row, "Command") == "Query" && !only_reads(statement);
    const bool has_changes = number("CHANGED_ROWS") > 0;
    const bool has_locks = number("LOCKED_TABLES") > 0;
    if (!runs && !has_changes && !has_locks) {
        return std::nullopt;
    }
    return model::Blocker{
        runs ? Kind::statement : (has_changes ? Kind::transaction : Kind::table_lock),
        number("ID"),
        sessions.text(row, "User"),
        std::chrono::seconds(number(runs ? "TIME" : "AGE")),
        model::statement_without_values(statement)};
}

Result<std::vector<model::Blocker>> read_blockers(Connection& connection)
{
    // A session that holds table locks shows as a transaction with locked tables (LOCK TABLES on
    // InnoDB tables under autocommit=0), else not at all: those are found when they are waited for.
    auto sessions = connection.query(
        "SELECT p.ID, p.USER AS User, p.COMMAND AS Command, p.TIME, p.INFO, t.trx_rows_modified AS "
        "CHANGED_ROWS,"
        " t.trx_tables_locked AS LOCKED_TABLES,"
        " TIMESTAMPDIFF(SECOND, t.trx_started, NOW()) AS AGE"
        " FROM information_schema.PROCESSLIST p"
        " LEFT JOIN information_schema.INNODB_TRX t ON t.trx_mysql_thread_id = p.ID"
        " WHERE p.ID <> CONNECTION_ID()");
    if (!sessions) {
        return std::move(sessions).error().during(
            "looking for sessions that would block a switchover");
    }
    std::vector<model::Blocker> blockers;
    for (std::size_t row = 0; row < sessions->size(); ++row) {
        if (auto blocker = blocker_in(*sessions, row)) {
            blockers.push_back(std::move(*blocker));
        }
    }
    return blockers;
}

} // namespace mmm::db
