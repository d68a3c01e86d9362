// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/statement_parts.h"

#include "lib/base/text.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <chrono>
#include <vector>

namespace simulation {

using mmm::db::Rows;

namespace {

// Both families have these numbers.
constexpr unsigned replication_runs = 1198;
constexpr unsigned no_source = 1200;
constexpr unsigned lock_wait_timeout = 1205;
constexpr unsigned no_such_event = 1220;

} // namespace

Rows one_row(std::initializer_list<Cell> cells)
{
    std::vector<std::string_view> columns;
    std::vector<Rows::Row> rows(1);
    columns.reserve(cells.size());
    rows.front().reserve(cells.size());
    for (const auto& cell : cells) {
        columns.emplace_back(cell.column);
        rows.front().push_back(std::move(cell.value));
    }
    return {std::move(columns), std::move(rows)};
}

Rows names_and_values(std::initializer_list<Cell> variables)
{
    std::vector<Rows::Row> rows(variables.size());
    auto row = rows.begin();
    for (const auto& variable : variables) {
        row->reserve(2);
        row->emplace_back(variable.column);
        row->push_back(std::move(variable.value));
        ++row;
    }
    return {{"Variable_name", "Value"}, std::move(rows)};
}

std::string text_of(bool value)
{
    return value ? "1" : "0";
}

Rows fail(Session& session, unsigned number, std::string error)
{
    session.error_number = number;
    session.error = std::move(error);
    return {};
}

std::string quoted_behind(std::string_view sql, std::string_view name)
{
    const auto begin = sql.find(name);
    if (begin == std::string_view::npos) {
        return {};
    }
    const auto text = sql.substr(sql.find('\'', begin) + 1);
    return std::string(text.substr(0, text.find('\'')));
}

std::uint64_t number_behind(std::string_view sql, std::string_view name)
{
    const auto text = sql.substr(sql.find(name) + name.size());
    return mmm::parse_number<std::uint64_t>(text.substr(0, text.find_first_not_of("0123456789")))
        .value_or(0);
}

bool wait_until(const Session& session, Time limit, const std::function<bool()>& is_done)
{
    constexpr Time longest_pause = 20 * millisecond;
    auto& scheduler = world().scheduler;
    const auto until = scheduler.now() + limit;
    for (Time pause = millisecond; !is_done(); pause = std::min(2 * pause, longest_pause)) {
        if (scheduler.now() >= until || session.deadline.passed() || !session.is_alive()) {
            return false;
        }
        scheduler.wait(std::min(pause, until - scheduler.now()));
    }
    return true;
}

Time seconds_behind(std::string_view sql, std::string_view name)
{
    const auto text = sql.substr(sql.find(name) + name.size());
    const auto whole = number_behind(text, "");
    const auto dot = text.find('.');
    auto part = std::string(text.substr(std::min(dot, text.size() - 1) + 1, 3));
    part = part.substr(0, part.find_first_not_of("0123456789"));
    part.resize(3, '0');
    return static_cast<Time>(whole) * second +
           mmm::parse_number<Time>(part).value_or(0) * millisecond;
}

bool replicates(const Replica& replica)
{
    return replica.receiver() != Replica::Receiver::stopped || replica.applier_runs() ||
           replica.is_applying();
}

Rows runs_already(Session& session)
{
    return fail(
        session,
        replication_runs,
        "This operation cannot be performed as you have a running slave");
}

Rows start_replication(Session& session, std::string_view sql)
{
    auto& replica = session.database->replica;
    if (!replica.is_configured()) {
        return fail(session, no_source, "Misconfigured slave: MASTER_HOST was not set");
    }
    if (replica.is_stopping()) {
        replica.start_when_stopped();
        if (!wait_until(session, 3600 * second, [&] { return !replica.is_stopping(); })) {
            session.life = 0;
        }
        return {};
    }
    if (sql.find("SQL_THREAD") == std::string_view::npos) {
        replica.start_receiver();
    }
    replica.start_applier();
    return {};
}

Rows stop_replication(Session& session, std::string_view sql)
{
    auto& replica = session.database->replica;
    if (replica.receiver() == Replica::Receiver::connecting) {
        // It sits in an attempt to connect.
        world().scheduler.wait(world().delay(millisecond, 500 * millisecond));
    }
    replica.stop_receiver();
    if (sql.find("IO_THREAD") == std::string_view::npos) {
        replica.stop_applier();
        if (!wait_until(session, 3600 * second, [&] { return !replica.is_applying(); })) {
            session.life = 0; // the client has given its connection up, the server goes on
        }
    }
    return {};
}

Rows forget_source(Session& session, std::string_view /*sql*/)
{
    auto& replica = session.database->replica;
    if (replicates(replica)) {
        return runs_already(session);
    }
    replica.forget_source();
    return {};
}

Rows close_for_writes(Session& session, std::string_view /*sql*/)
{
    auto& database = *session.database;
    database.closing = true;
    const auto limit = std::chrono::microseconds(session.lock_wait).count();
    bool is_quiet = false;
    try {
        is_quiet = wait_until(session, limit, [&] { return database.under_way() == 0; });
    } catch (const Killed&) {
        database.closing = false; // a server stops waiting for the lock of a client that is gone
        throw;
    }
    database.closing = false;
    if (!session.is_alive()) {
        return {};
    }
    if (!is_quiet) {
        return fail(session, lock_wait_timeout, "Lock wait timeout exceeded");
    }
    database.is_opened_by_hand = false;
    if (!std::exchange(database.read_only, true)) {
        world().story.tell(database.host().name, "is closed for writes");
    }
    return {};
}

Rows fail_to_show(Session& session, bool is_file_there)
{
    return fail(
        session,
        no_such_event,
        is_file_there ? "Error when executing command SHOW EVENTS: Wrong offset or I/O error"
                      : "Error when executing command SHOW EVENTS: Could not find target log");
}

Rows do_nothing(Session& /*session*/, std::string_view /*sql*/)
{
    return {};
}

} // namespace simulation
