// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/mariadb_position.h"

#include "lib/base/cat.h"
#include "lib/db/mariadb_answers.h"
#include "lib/db/named_connections.h"
#include "lib/model/gtid/mariadb_gtid.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

namespace mmm::db {

namespace {

using model::MariadbPosition;

Result<Rows> read_positions(Connection& connection)
{
    // The log's state last: the writer's own transactions are in it before they can come back.
    return connection.query(
        "SELECT @@global.server_id AS server_id, @@global.gtid_binlog_pos AS gtid_binlog_pos,"
        " @@global.gtid_slave_pos AS gtid_slave_pos,"
        " @@global.gtid_binlog_state AS gtid_binlog_state");
}

/// Where crash recovery took transactions back, the server's own position is not true any more.
Result<std::optional<std::string>> read_correction(Connection& connection)
{
    auto positions = read_positions(connection);
    RETURN_IF_ERROR(positions);
    return corrected_position(*positions);
}

Result<MariadbPosition> read_current_position(Connection& connection)
{
    auto rows = connection.query("SELECT @@global.gtid_current_pos AS position");
    RETURN_IF_ERROR(rows);
    return MariadbPosition::parse(rows->text(0, "position"));
}

Result<MariadbPosition> position_for(const MariadbPosition& current, const Source& source)
{
    const auto left_out = MariadbPosition::parse(source.left_out.to_text());
    const auto known_own = MariadbPosition::parse(source.known_own.to_text());
    if (!left_out || !known_own) {
        RETURN_IF_ERROR(left_out);
        return known_own;
    }
    const auto& replaced = known_own->domains();
    return current.merged_with(*left_out)
        .only([&](std::uint32_t domain, std::uint32_t /*server*/) {
            return !replaced.contains(domain);
        })
        .merged_with(*known_own);
}

/// Under gtid_strict_mode a server takes no position before the end of its own log (error 1947). It
/// is one statement, so that nothing can end this between its steps.
std::string set_earlier_position(const std::string& quoted)
{
    return cat(
        "BEGIN NOT ATOMIC DECLARE strict INT DEFAULT @@global.gtid_strict_mode;"
        " DECLARE EXIT HANDLER FOR SQLEXCEPTION"
        " BEGIN SET GLOBAL gtid_strict_mode=strict; RESIGNAL; END;"
        " SET GLOBAL gtid_strict_mode=OFF; SET GLOBAL gtid_slave_pos=",
        quoted,
        "; SET GLOBAL gtid_strict_mode=strict; END");
}

} // namespace

Result<> set_position(Connection& connection, const Source& source)
{
    RETURN_IF_ERROR(pass_over_copies_of_feeds(connection));
    const auto corrected = read_correction(connection);
    RETURN_IF_ERROR(corrected);
    if (!*corrected && !source.after_own_writes && source.known_own.empty()) {
        return {};
    }
    // What a former writer wrote itself is in its binary log, but not in gtid_slave_pos, from where
    // a replica asks its source to go on; gtid_current_pos is the later of both, per domain
    // (MariaDB KB, "gtid_current_pos").
    if (!*corrected && source.left_out.empty() && source.known_own.empty()) {
        return execute_without_replication(
            connection, "SET GLOBAL gtid_slave_pos=@@global.gtid_current_pos");
    }
    const auto current =
        *corrected ? MariadbPosition::parse(**corrected) : read_current_position(connection);
    RETURN_IF_ERROR(current);
    const auto position = position_for(*current, source);
    RETURN_IF_ERROR(position);
    const auto quoted = connection.quoted(position->to_text());
    return execute_without_replication(
        connection,
        source.known_own.empty() ? cat("SET GLOBAL gtid_slave_pos=", quoted)
                                 : set_earlier_position(quoted));
}

Result<> forget_taken_back(Connection& connection, const std::vector<std::string>& gtids)
{
    const auto rows = read_positions(connection);
    RETURN_IF_ERROR(rows);
    const auto corrected = corrected_position(*rows);
    RETURN_IF_ERROR(corrected);
    const auto noted =
        MariadbPosition::parse(*corrected ? **corrected : rows->text(0, "gtid_slave_pos"));
    const auto logged = MariadbPosition::parse(rows->text(0, "gtid_binlog_pos"));
    RETURN_IF_ERROR(noted);
    RETURN_IF_ERROR(logged);
    // Of a domain that the log knows nothing of, nothing else tells what is true.
    const auto right = noted->only([&](std::uint32_t domain, std::uint32_t server) {
        const auto gtid = cat(domain, "-", server, "-", noted->domains().at(domain).sequence);
        return logged->domains().contains(domain) || !std::ranges::contains(gtids, gtid);
    });
    return !*corrected && right == *noted
               ? Result<>()
               : execute_without_replication(
                     connection,
                     cat("SET GLOBAL gtid_slave_pos=", connection.quoted(right.to_text())));
}

Result<> count_logged_as_applied(Connection& connection)
{
    const auto rows = read_positions(connection);
    RETURN_IF_ERROR(rows);
    const auto noted = MariadbPosition::parse(rows->text(0, "gtid_slave_pos"));
    const auto logged = MariadbPosition::parse(rows->text(0, "gtid_binlog_pos"));
    RETURN_IF_ERROR(noted);
    RETURN_IF_ERROR(logged);
    const auto is_replicated = [&](std::uint32_t /*domain*/, std::uint32_t server) {
        return std::to_string(server) != rows->text(0, "server_id");
    };
    if (noted->covers(logged->only(is_replicated))) {
        return {};
    }
    // With gtid_strict_mode the position must name the server's own domains too.
    return execute_without_replication(
        connection,
        cat("SET GLOBAL gtid_slave_pos=",
            connection.quoted(noted->merged_with(*logged).to_text())));
}

} // namespace mmm::db
