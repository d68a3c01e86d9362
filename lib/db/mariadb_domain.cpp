// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/mariadb_domain.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/db/mariadb_answers.h"
#include "lib/db/named_connections.h"
#include "lib/db/sessions.h"
#include "lib/model/gtid/closed_domain.h"
#include "lib/model/gtid/mariadb_gtid.h"
#include "lib/model/gtid/number_gap.h"

#include <cstdint>
#include <utility>

namespace mmm::db {

namespace {

struct LogDomain {
    std::uint32_t domain = 0;
    std::uint32_t server_id = 0;
    bool applies_in_parallel = false;
    bool is_open = false;
};

Result<LogDomain> read_domain(Connection& connection)
{
    auto rows = connection.query(
        "SELECT @@global.gtid_domain_id AS domain, @@global.server_id AS server_id,"
        " @@global.slave_parallel_threads AS parallel_threads, @@global.read_only AS read_only");
    if (!rows) {
        return std::move(rows).error().during("reading the GTID domain");
    }
    return LogDomain{
        parse_number<std::uint32_t>(rows->text(0, "domain")).value_or(0),
        parse_number<std::uint32_t>(rows->text(0, "server_id")).value_or(0),
        rows->text(0, "parallel_threads") != "0",
        !is_read_only(*rows)};
}

Result<> set_domain(Connection& connection, std::uint32_t domain)
{
    auto set = connection.execute(cat("SET GLOBAL gtid_domain_id=", domain));
    return set ? std::move(set)
               : Result<>(std::move(set).error().during("setting the GTID domain"));
}

/// Twice: one that was let in a moment before may not be on the first list yet. A replica may be
/// connecting just now, with the account of this server's own link. Its library would connect again
/// in the middle of the handshake, and the replica would get no events.
Result<> end_sessions_of_before(Connection& connection)
{
    const auto link = connection.query("SHOW SLAVE STATUS");
    RETURN_IF_ERROR(link);
    for (int round = 0; round < 2; ++round) {
        RETURN_IF_ERROR(end_sessions_of_applications(connection, link->text(0, "Master_User")));
    }
    return {};
}

/// From that of a closed server to that of the writer. Replicas that apply in parallel mix the
/// order of different domains: where they do, sessions that began on the closed server are ended,
/// so that all of the writer's transactions are of one domain.
Result<> change_domain(Connection& connection, const LogDomain& now, std::uint32_t writers)
{
    auto set = set_domain(connection, writers);
    return set && now.applies_in_parallel ? end_sessions_of_before(connection) : std::move(set);
}

} // namespace

Result<> log_as_closed(Connection& connection)
{
    const auto now = read_domain(connection);
    RETURN_IF_ERROR(now);
    const auto closed = model::closed_domain(now->domain, now->server_id);
    return closed == now->domain ? Result<>() : set_domain(connection, closed);
}

Result<> log_as_writer(Connection& connection)
{
    const auto now = read_domain(connection);
    RETURN_IF_ERROR(now);
    const auto writers = model::writers_domain(now->domain, now->server_id);
    return now->is_open && writers != now->domain ? change_domain(connection, *now, writers)
                                                  : Result<>();
}

Result<> open_as_writer(Connection& connection)
{
    const auto now = read_domain(connection);
    RETURN_IF_ERROR(now);
    const auto writers = model::writers_domain(now->domain, now->server_id);
    if (writers != now->domain && !now->applies_in_parallel) {
        return connection.execute(
            cat("SET GLOBAL gtid_domain_id=", writers, ", GLOBAL read_only=OFF"));
    }
    auto changed = writers == now->domain ? Result<>() : change_domain(connection, *now, writers);
    RETURN_IF_ERROR(changed);
    return connection.execute("SET GLOBAL read_only=OFF");
}

/// A server counts on from the position that it is told to have replicated, even when it is told
/// another one right afterwards (seen on 10.11.19).
Result<model::MariadbPosition> leave_out_numbers(Connection& connection, std::uint64_t least_end)
{
    const auto now = read_domain(connection);
    RETURN_IF_ERROR(now);
    auto rows = connection.query("SELECT @@global.gtid_current_pos AS position");
    RETURN_IF_ERROR(rows);
    const auto position = model::MariadbPosition::parse(rows->text(0, "position"));
    RETURN_IF_ERROR(position);
    const auto domain = model::writers_domain(now->domain, now->server_id);
    const auto last = position->domains().find(domain);
    const auto end = model::end_of_new_gap(
        last == position->domains().end() ? 0 : last->second.sequence, least_end);
    auto left_out = model::to_position({domain, now->server_id, end, end});
    const auto behind = position->merged_with(left_out);
    RETURN_IF_ERROR(execute_without_replication(
        connection,
        cat("SET GLOBAL gtid_slave_pos=",
            connection.quoted(behind.to_text()),
            ", GLOBAL gtid_slave_pos=",
            connection.quoted(position->to_text()))));
    return left_out;
}

} // namespace mmm::db
