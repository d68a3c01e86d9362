// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The acknowledgement is sent through a login to the local server without TLS. If the replication
// account requires TLS, or tls_* is set, it needs libmariadb (with its headers at build time) or a
// libmysqlclient that exports mysql_binlog_open (9.7 does, 8.0.33 does not).
#include "lib/db/late_acknowledgement.h"

#include "lib/base/wait.h"
#include "lib/db/relay_log_reader.h"

#include <poll.h>

#include <cstdint>

namespace mmm::db {

namespace {

/// Of no replica: a server ends the connection of one that seems to connect twice.
constexpr std::uint32_t nobodys_server_id = 4294967294;

/// The server takes everything before `place` for acknowledged.
Result<Connection> connect_as_replica(
    const Endpoint& endpoint,
    const Account& account,
    const model::LogPlace& place,
    Deadline deadline)
{
    auto connection = Connection::open(endpoint, account, deadline);
    RETURN_IF_ERROR(connection);
    auto introduced = connection->execute(
        "SET @rpl_semi_sync_slave=1, @rpl_semi_sync_replica=1, @master_binlog_checksum='NONE',"
        " @source_binlog_checksum='NONE',"
        " @master_heartbeat_period=10000000, @source_heartbeat_period=10000000"); // ns
    RETURN_IF_ERROR(introduced);
    RETURN_IF_ERROR(connection->request_binary_log(
        place.file, static_cast<std::uint32_t>(place.position), nobodys_server_id));
    // It has taken note when it begins to answer, at the latest with a heartbeat. The next one
    // tells it that nobody listens any more.
    pollfd answer{connection->socket(), POLLIN, 0};
    if (::poll(&answer, 1, static_cast<int>(deadline.remaining().count())) != 1) {
        return Error{Errc::timeout, "the server does not send its binary log"};
    }
    return connection;
}

} // namespace

Result<> acknowledge_up_to(
    const Endpoint& endpoint,
    const Account& account,
    const model::LogPlace& place,
    Deadline deadline)
{
    const auto connection = connect_as_replica(endpoint, account, place, deadline);
    RETURN_IF_ERROR(connection);
    return {};
}

Result<> stand_in_for_replica(
    const Endpoint& endpoint,
    const Account& account,
    const std::function<bool()>& is_done,
    Deadline deadline)
{
    constexpr std::chrono::milliseconds between_looks{20};
    // A request without the name of a file is for the oldest file.
    const auto connection =
        connect_as_replica(endpoint, account, {"", first_event_position}, deadline);
    RETURN_IF_ERROR(connection);
    wait_for(deadline, between_looks, is_done);
    return {};
}

} // namespace mmm::db
