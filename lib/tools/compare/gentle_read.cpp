// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/compare/gentle_read.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/format.h"
#include "lib/base/wait.h"
#include "lib/tools/model/compare/exact_rows.h"

#include <sys/socket.h>

#include <algorithm>
#include <future>
#include <set>
#include <utility>

namespace mmm::control {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds between_checks{100};
constexpr milliseconds free_reading_time{300};
constexpr milliseconds longest_alignment{700};
constexpr std::chrono::seconds longest_silence{30};

bool has_snapshots(const model::StoredTable& table)
{
    return table.engine == "InnoDB";
}

void end_session(TableSession& session)
{
    static_cast<void>(session.server->rows.execute(cat("KILL ", session.connection.id())));
    ::shutdown(session.connection.socket(), SHUT_RDWR);
}

struct SessionList {
    bool is_reading = false;
    std::set<std::string> waiting = {}; ///< the clients that the reader may be blocking
};

/// The server does not say for whom a client waits. One that began earlier waits for somebody else.
Result<SessionList>
list_sessions(TableSession& session, const model::StoredTable& table, std::int64_t since_ms)
{
    const auto rows = session.server->rows.query(formatted(
        "SELECT ID AS id, COMMAND AS command, INFO AS statement FROM information_schema.PROCESSLIST"
        " WHERE ID = {} OR (USER <> 'system user' AND TIME <= {} AND STATE IN"
        " ('Waiting for table metadata lock', 'Waiting for table flush'{}))",
        session.connection.id(),
        (uptime_ms() - since_ms) / 1000 + 1,
        has_snapshots(table) ? "" : ", 'Waiting for table level lock', 'Table lock'"));
    RETURN_IF_ERROR(rows);
    SessionList list;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        if (rows->text(row, "id") == cat(session.connection.id())) {
            list.is_reading = rows->text(row, "command") == "Query";
        } else {
            list.waiting.insert(cat(rows->text(row, "id"), " ", rows->text(row, "statement")));
        }
    }
    return list;
}

/// Returns why the read must be given up; nothing if it has ended.
std::optional<Error> watch_read(
    TableSession& session,
    const model::StoredTable& table,
    const CompareMonitor& monitor,
    const std::future<Result<>>& read)
{
    const auto since_ms = session.locked_at_ms == 0 ? uptime_ms() : session.locked_at_ms;
    auto patience = Deadline::after(longest_silence); // the answer may still be on its way
    std::set<std::string> waiting;
    while (read.wait_for(between_checks) != std::future_status::ready) {
        if (monitor.is_interrupted()) {
            return interruption();
        }
        if (milliseconds(uptime_ms() - since_ms) < free_reading_time) {
            continue;
        }
        auto now = list_sessions(session, table, since_ms);
        if (!now) {
            return now.error();
        }
        if (std::ranges::any_of(
                now->waiting, [&](const auto& client) { return waiting.contains(client); })) {
            return Error{
                Errc::conflict,
                formatted(
                    "reading it would block clients of {}; compare again at a quieter time",
                    session.server->name)};
        }
        waiting = std::move(now->waiting);
        patience = now->is_reading ? Deadline::after(longest_silence) : patience;
        if (patience.passed()) {
            return Error{Errc::timeout, "the answer to a statement was lost"};
        }
    }
    return std::nullopt;
}

Result<TableSession> open_table_session(ComparedServer& server)
{
    auto connection = open_reader(server);
    RETURN_IF_ERROR(connection);
    return TableSession{&server, *std::move(connection)};
}

/// If this program hangs, wait_timeout ends the session, and so its lock.
Result<> block_writes(TableSession& session, const Alignment& what)
{
    auto& connection = session.connection;
    // Without autocommit InnoDB also waits for the open transactions that have written the table.
    RETURN_IF_ERROR(
        connection.execute("SET SESSION autocommit = 0, lock_wait_timeout = 1, wait_timeout = 3"));
    const auto table = model::sql_name(what.table.name);
    return connection.execute(
        has_snapshots(what.table) && !what.rows.empty()
            ? formatted(
                  "SELECT 1 FROM {} WHERE {} LOCK IN SHARE MODE",
                  model::all_rows_of(what.table),
                  what.rows)
            : formatted("LOCK TABLES {} READ", table));
}

Result<> keep_state(TableSession& session, const model::StoredTable& table, bool is_for_writing)
{
    if (has_snapshots(table)) {
        return session.connection.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT");
    }
    session.locked_at_ms = uptime_ms();
    RETURN_IF_ERROR(session.connection.execute(
        is_for_writing ? "SET SESSION lock_wait_timeout = 1, sql_log_bin = 0"
                       : "SET SESSION lock_wait_timeout = 1"));
    return session.connection.execute(formatted(
        "LOCK TABLES {} {}", model::sql_name(table.name), is_for_writing ? "WRITE" : "READ"));
}

/// False if a replica has not caught up in time.
Result<bool> align_while_blocked(
    const Alignment& what, TableSession& lock, AlignedSessions& sessions, Deadline deadline)
{
    RETURN_IF_ERROR(block_writes(lock, what));
    if (!lock.connection.server_version().contains("MariaDB")) {
        // MySQL adds a transaction to its GTID set a moment after it has released the locks.
        pause_for(milliseconds(20));
    }
    for (auto* replica : {&what.source, &what.host}) {
        auto has_caught_up = replica == &what.reference
                                 ? true
                                 : wait_for_replica(what.reference, *replica, deadline);
        if (!has_caught_up || !*has_caught_up) {
            return has_caught_up;
        }
    }
    if (&lock != &sessions.source) {
        RETURN_IF_ERROR(keep_state(sessions.source, what.table, false));
    }
    RETURN_IF_ERROR(keep_state(sessions.host, what.table, what.is_for_writing));
    RETURN_IF_ERROR(lock.connection.execute("DO 0")); // the lock was held until now
    return true;
}

} // namespace

Result<> read_gently(
    TableSession& session,
    const model::StoredTable& table,
    const CompareMonitor& monitor,
    const std::function<Result<>()>& read)
{
    auto reading = std::async(std::launch::async, read);
    if (auto why = watch_read(session, table, monitor, reading)) {
        end_session(session);
        return *std::move(why);
    }
    auto done = reading.get();
    return done ? std::move(done)
                : std::move(done).error().during(cat("on ", session.server->name));
}

Result<db::Rows> query_gently(
    ComparedServer& server,
    const model::StoredTable& table,
    const std::string& sql,
    const CompareMonitor& monitor)
{
    auto session = server.reader
                       ? Result(TableSession{&server, *std::exchange(server.reader, std::nullopt)})
                       : open_table_session(server);
    RETURN_IF_ERROR(session);
    Result<db::Rows> rows;
    RETURN_IF_ERROR(read_gently(*session, table, monitor, [&]() -> Result<> {
        rows = session->connection.query(sql);
        RETURN_IF_ERROR(rows);
        return {};
    }));
    server.reader = std::move(session->connection);
    return rows;
}

Result<std::optional<AlignedSessions>>
align_sessions(const Alignment& what, const CompareMonitor& monitor)
{
    constexpr unsigned lock_wait_timeout = 1205;
    constexpr unsigned deadlock = 1213;
    auto source = open_table_session(what.source);
    RETURN_IF_ERROR(source);
    auto host = open_table_session(what.host);
    RETURN_IF_ERROR(host);
    AlignedSessions sessions{*std::move(source), *std::move(host)};
    // A second session could not read the table while a client waits behind the lock of the first.
    std::optional<TableSession> apart;
    if (has_snapshots(what.table) || &what.source != &what.reference) {
        auto opened = open_table_session(what.reference);
        RETURN_IF_ERROR(opened);
        apart = *std::move(opened);
    }
    for (auto* replica : {&what.source, &what.host}) {
        RETURN_IF_ERROR(
            replica == &what.reference ? Result<>()
                                       : let_catch_up(what.reference, *replica, monitor));
    }

    auto& lock = apart ? *apart : sessions.source;
    lock.locked_at_ms = uptime_ms();
    auto aligning = std::async(std::launch::async, [&] {
        return align_while_blocked(what, lock, sessions, Deadline::after(longest_alignment));
    });
    if (aligning.wait_for(longest_alignment) != std::future_status::ready) {
        end_session(lock);
        return std::optional<AlignedSessions>();
    }
    const auto is_aligned = aligning.get();
    if (!is_aligned && is_aligned.error().number != lock_wait_timeout &&
        is_aligned.error().number != deadlock) {
        return is_aligned.error();
    }
    return is_aligned.value_or(false) ? std::optional(std::move(sessions)) : std::nullopt;
}

} // namespace mmm::control
