// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/hold_ups.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"
#include "lib/db/sessions.h"
#include "lib/model/server/server_version.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <optional>

namespace mmm::db {

namespace {

using Lock = model::ApplierHoldUp::Lock;

constexpr std::string_view transactions_query =
    "SELECT trx_mysql_thread_id AS session, TIMESTAMPDIFF(SECOND, trx_started, NOW()) AS age,"
    " TIMESTAMPDIFF(SECOND, trx_wait_started, NOW()) AS waited, trx_lock_structs AS locks,"
    " trx_rows_modified AS changes FROM information_schema.INNODB_TRX ORDER BY trx_started";

Lock lock_in(const std::string& state)
{
    if (state == "Waiting for global read lock" || state == "Waiting for commit lock" ||
        state == "Waiting for backup lock") {
        return Lock::server;
    }
    const bool is_of_table = state.starts_with("Waiting for ") &&
                             (state.ends_with(" lock") || state.ends_with(" table flush"));
    return is_of_table ? Lock::table : Lock::none;
}

std::optional<std::size_t>
row_with(const Rows& rows, std::string_view column, const std::string& value)
{
    for (std::size_t row = 0; row < rows.size(); ++row) {
        if (rows.text(row, column) == value) {
            return row;
        }
    }
    return std::nullopt;
}

std::chrono::seconds seconds_in(const std::string& text)
{
    return std::chrono::seconds(parse_number<std::int64_t>(text).value_or(0));
}

/// The server works on a copy, or undoes its changes.
bool changes_definition(const std::string& statement)
{
    const auto words = split(to_lower(statement));
    const bool is_index =
        words.size() > 2 && words[0] == "create" && (words[1] == "index" || words[2] == "index");
    return is_index || (!words.empty() && words[0] == "alter");
}

void add_applier_thread(
    const Rows& sessions, std::size_t row, const Rows& transactions, model::ApplierHoldUp& hold_up)
{
    const auto& session = sessions.text(row, "Id");
    const auto transaction = row_with(transactions, "session", session);
    const auto waited = seconds_in(transaction ? transactions.text(*transaction, "waited") : "");
    // Parallel workers wait for each other's rows for moments, which is no hold-up.
    const bool waits_for_row = waited > std::chrono::seconds(1);
    hold_up.waits_for = std::max(hold_up.waits_for, waited);
    const auto lock = waits_for_row ? Lock::table : lock_in(sessions.text(row, "State"));
    hold_up.lock = std::max(hold_up.lock, lock);
    if (transaction) {
        hold_up.busy_for =
            std::max(hold_up.busy_for, seconds_in(transactions.text(*transaction, "age")));
    }
    if (transaction || lock == Lock::table || changes_definition(sessions.text(row, "Info"))) {
        hold_up.interruptible.push_back(parse_number<std::uint64_t>(session).value_or(0));
    }
}

bool waits_for_replica(const std::string& state)
{
    return state.starts_with("Waiting for semi-sync ACK");
}

bool is_committing(const Rows& sessions, std::size_t row)
{
    const auto words = to_lower(sessions.text(row, "State"));
    const auto statement = to_lower(trim(sessions.text(row, "Info")));
    if (words == "starting" || words == "init") { // older servers have no state for COMMIT
        return statement.starts_with("commit");
    }
    if (words == "query end" && statement.starts_with("select")) {
        return false;
    }
    return words == "commit" || words == "query end" || words == "writing to binlog" ||
           words == "waiting for handler commit" || words.starts_with("waiting for disk space");
}

/// "app@10.0.0.5". A semicolon would end a warning's cause.
std::string client_in(const Rows& sessions, std::size_t row)
{
    const auto& host = sessions.text(row, "Host");
    auto name = cat(sessions.text(row, "User"), "@", host.substr(0, host.rfind(':')));
    std::ranges::replace(name, ';', '?');
    return printable(name);
}

/// The transaction is older than the wait, and does not itself wait for a row.
bool may_hold_lock(const model::LockWait& wait, const Rows& transactions, std::size_t row)
{
    return seconds_in(transactions.text(row, "age")) + std::chrono::seconds(1) >= wait.time &&
           transactions.text(row, "waited").empty() &&
           (!wait.is_for_row || transactions.text(row, "locks") != "0");
}

/// An applier thread that waits for its turn to commit is a victim of the hold-up, not its cause.
bool waits_for_other_worker(const Rows& sessions, std::size_t row)
{
    return sessions.text(row, "User") == "system user" &&
           sessions.text(row, "State").starts_with("Waiting for ");
}

/// `transactions` begin with the oldest.
std::string
likely_holder(const model::LockWait& wait, const Rows& sessions, const Rows& transactions)
{
    for (std::size_t i = 0; i < transactions.size(); ++i) {
        if (!may_hold_lock(wait, transactions, i)) {
            continue;
        }
        const auto row = row_with(sessions, "Id", transactions.text(i, "session"));
        if (!row) {
            return model::holder_without_session;
        }
        if (lock_in(sessions.text(*row, "State")) == Lock::none &&
            sessions.text(*row, "User") != "system user") {
            return cat("session ", sessions.text(*row, "Id"), " of ", client_in(sessions, *row));
        }
    }
    return {};
}

std::vector<std::string> threads_that_commit(Connection& connection, const Rows& sessions)
{
    const bool is_mariadb = model::is_mariadb(connection.server_version());
    const auto all = connection.query(
        is_mariadb ? "SELECT ID AS session, TID AS thread FROM information_schema.PROCESSLIST"
                   : "SELECT PROCESSLIST_ID AS session, THREAD_OS_ID AS thread"
                     " FROM performance_schema.threads");
    std::map<std::string, std::string> thread_of;
    for (std::size_t row = 0; all && row < all->size(); ++row) {
        thread_of.emplace(all->text(row, "session"), all->text(row, "thread"));
    }
    std::vector<std::string> threads;
    for (std::size_t row = 0; row < sessions.size(); ++row) {
        const auto found = thread_of.find(sessions.text(row, "Id"));
        if (found != thread_of.end() && is_client_session(sessions, row) &&
            is_committing(sessions, row)) {
            threads.push_back(found->second);
        }
    }
    return threads;
}

} // namespace

model::ApplierHoldUp hold_up_in(const Rows& sessions, const Rows& transactions, std::uint64_t own)
{
    const auto own_row = row_with(sessions, "Id", std::to_string(own));
    model::ApplierHoldUp hold_up;
    for (std::size_t row = 0; row < sessions.size(); ++row) {
        const auto& user = sessions.text(row, "User");
        if (user == "system user") {
            add_applier_thread(sessions, row, transactions, hold_up);
        } else if (stops_replication(sessions, row)) {
            hold_up.delays_change = true;
        } else if (
            own_row && user == sessions.text(*own_row, "User") &&
            lock_in(sessions.text(row, "State")) == Lock::server) {
            hold_up.delays_change = true;
            hold_up.lock = Lock::server;
        }
    }
    for (std::size_t row = 0; row < transactions.size(); ++row) {
        if (transactions.text(row, "session") == "0") {
            hold_up.oldest_prepared = std::max(
                hold_up.oldest_prepared, std::optional(seconds_in(transactions.text(row, "age"))));
        } else if (may_hold_lock({hold_up.waits_for, true}, transactions, row)) {
            const auto session = row_with(sessions, "Id", transactions.text(row, "session"));
            hold_up.session_may_hold_row |= session && !waits_for_other_worker(sessions, *session);
        }
    }
    return hold_up;
}

Result<model::ApplierHoldUp> read_applier_hold_up(Connection& connection)
{
    auto sessions = list_processes(connection);
    if (!sessions) {
        return std::move(sessions).error().during(
            "checking what the replication SQL thread waits for");
    }
    // With a full disk this query may fail. The locks of tables are known all the same.
    const auto transactions = connection.query(std::string(transactions_query));
    auto hold_up = hold_up_in(*sessions, transactions.value_or(Rows()), connection.id());
    hold_up.transactions_unknown = !transactions;
    return hold_up;
}

model::StalledWrites stalled_writes_in(const Rows& sessions, std::uint64_t own)
{
    // The agent's own statements wait behind whatever holds up the commits.
    const auto own_row = row_with(sessions, "Id", std::to_string(own));
    const auto agent = own_row ? sessions.text(*own_row, "User") : "";
    model::StalledWrites stalled;
    for (std::size_t row = 0; row < sessions.size(); ++row) {
        const auto& state = sessions.text(row, "State");
        const bool waits_for_lock = lock_in(state) == Lock::server;
        stalled.wait_for_replica = stalled.wait_for_replica || waits_for_replica(state);
        // A commit that hangs outlasts a KILL.
        if ((waits_for_lock || waits_for_replica(state) || is_committing(sessions, row)) &&
            (is_client_session(sessions, row) || sessions.text(row, "Command") == "Killed")) {
            ++stalled.sessions;
            stalled.longest = std::max(stalled.longest, seconds_in(sessions.text(row, "Time")));
            stalled.wait_for_lock = stalled.wait_for_lock || waits_for_lock;
        } else if (
            const auto id = parse_number<std::uint64_t>(sessions.text(row, "Id")).value_or(own);
            id != own && sessions.text(row, "User") != agent && is_client_session(sessions, row) &&
            runs_statement(sessions, row) && lock_in(state) == Lock::none) {
            stalled.others.push_back(
                {.session = id,
                 .client = client_in(sessions, row),
                 .time = seconds_in(sessions.text(row, "Time")),
                 .waits_for_client = state == "Writing to net" || state == "Sending to client"});
        }
    }
    return stalled;
}

Result<bool> has_large_commit(Connection& connection, const Rows& sessions)
{
    const auto large = connection.query(
        "SELECT trx_mysql_thread_id AS session FROM information_schema.INNODB_TRX "
        "WHERE trx_rows_modified >= 5000");
    RETURN_IF_ERROR(large);
    for (std::size_t i = 0; i < large->size(); ++i) {
        const auto row = row_with(sessions, "Id", large->text(i, "session"));
        if (row &&
            (is_committing(sessions, *row) || waits_for_replica(sessions.text(*row, "State")))) {
            return true;
        }
    }
    return false;
}

model::StalledWrites stalled_writes_with_threads(Connection& connection, const Rows& sessions)
{
    auto stalled = stalled_writes_in(sessions, connection.id());
    if (stalled.longest.count() > 0 && !stalled.wait_for_lock && !stalled.wait_for_replica) {
        stalled.threads = threads_that_commit(connection, sessions);
    }
    return stalled;
}

Result<model::StalledWrites> read_stalled_writes(Connection& connection)
{
    auto sessions = list_processes(connection);
    if (!sessions) {
        return std::move(sessions).error().during("checking whether writes are blocked");
    }
    auto stalled = stalled_writes_with_threads(connection, *sessions);
    stalled.has_large_commit = stalled.sessions > 0 && !stalled.wait_for_lock &&
                               has_large_commit(connection, *sessions).value_or(false);
    return stalled;
}

void add_sessions(model::ClientLook& look, const Rows& sessions, const Rows& transactions)
{
    std::map<std::string, std::size_t> counts;
    const auto is_applier = [&](std::optional<std::size_t> row) {
        return !look.is_writer && row && sessions.text(*row, "User") == "system user";
    };
    for (std::size_t row = 0; row < sessions.size(); ++row) {
        if (is_applier(row) && !look.applier_waits_for &&
            lock_in(sessions.text(row, "State")) != Lock::none) {
            look.applier_waits_for = likely_holder({}, sessions, transactions);
        }
        if (lock_in(sessions.text(row, "State")) == Lock::table &&
            is_client_session(sessions, row)) {
            look.wait.time = std::max(look.wait.time, seconds_in(sessions.text(row, "Time")));
        }
        if (look.is_nearly_full() && is_client_session(sessions, row)) {
            ++counts[client_in(sessions, row)];
        }
    }
    const auto most =
        std::ranges::max_element(counts, {}, [](const auto& each) { return each.second; });
    look.most_connected = most == counts.end() ? "" : most->first;
    for (std::size_t row = 0; row < transactions.size(); ++row) {
        look.has_uncommitted_changes |= transactions.text(row, "changes") != "0";
        const auto waited = seconds_in(transactions.text(row, "waited"));
        if (waited <= look.wait.time) {
            continue;
        }
        if (!is_applier(row_with(sessions, "Id", transactions.text(row, "session")))) {
            look.wait = {waited, true};
        } else if (
            auto holder = likely_holder({waited, true}, sessions, transactions);
            !holder.empty()) { // otherwise one worker waits for another
            look.applier_waits_for = std::move(holder);
        }
    }
    if (look.wait.time.count() > 0) {
        look.wait.holder = likely_holder(look.wait, sessions, transactions);
    }
}

Result<model::ClientLook> read_client_look(Connection& connection)
{
    const auto variables = connection.query(
        "SELECT @@global.max_connections AS most, @@global.read_only AS closed, "
        "@@global.event_scheduler AS events");
    RETURN_IF_ERROR(variables);
    const auto& closed = variables->text(0, "closed");
    const bool is_writer = closed == "0" || closed == "OFF";
    // GLOBAL makes the server add up all sessions, which only the writer's counters need.
    const auto status = connection.query(cat(
        "SHOW ",
        is_writer ? "GLOBAL " : "",
        "STATUS WHERE Variable_name IN ('Threads_connected', 'Connection_errors_max_connections', "
        "'Threads_running', 'Com_insert', 'Binlog_cache_use', 'Binlog_stmt_cache_use', "
        "'Handler_rollback', 'Com_rollback')"));
    RETURN_IF_ERROR(status);
    const auto counter = [&](const std::string& name) {
        const auto row = row_with(*status, "Variable_name", name).value_or(status->size());
        return parse_number<std::uint64_t>(status->text(row, "Value")).value_or(0);
    };
    model::ClientLook look{
        .is_writer = is_writer,
        .connected = std::max<std::uint64_t>(counter("Threads_connected"), 1) - 1,
        .limit = parse_number<std::uint64_t>(variables->text(0, "most")).value_or(0),
        .refused = counter("Connection_errors_max_connections"),
        .inserts = counter("Com_insert"),
        .logged = counter("Binlog_cache_use") + counter("Binlog_stmt_cache_use"),
        .rollbacks = counter("Handler_rollback"),
        .wanted_rollbacks = counter("Com_rollback")};
    const auto transactions = connection.query(std::string(transactions_query));
    RETURN_IF_ERROR(transactions);
    // Listing thousands of idle sessions is costly. Who waits for a lock counts as running, like
    // this session and MySQL's event scheduler.
    const bool counts_scheduler =
        variables->text(0, "events") == "ON" && !model::is_mariadb(connection.server_version());
    const bool is_idle =
        transactions->size() == 0 && counter("Threads_running") == (counts_scheduler ? 2 : 1);
    // MariaDB does not count its SQL thread, which may wait behind an idle session.
    constexpr std::uint64_t few_sessions = 500;
    if (is_idle && !look.is_nearly_full() && (is_writer || look.connected > few_sessions)) {
        return look;
    }
    const auto sessions = list_processes(connection);
    RETURN_IF_ERROR(sessions);
    add_sessions(look, *sessions, *transactions);
    return look;
}

Result<LogLocations> read_log_locations(Connection& connection)
{
    const auto rows = connection.query(
        "SELECT @@global.log_bin_basename AS base, @@global.datadir "
        "AS data, @@global.innodb_log_group_home_dir AS redo");
    RETURN_IF_ERROR(rows);
    return LogLocations{
        rows->text(0, "base"),
        std::filesystem::path(rows->text(0, "data")) / rows->text(0, "redo")};
}

} // namespace mmm::db
