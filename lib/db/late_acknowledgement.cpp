// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/late_acknowledgement.h"

#include "lib/base/errno_text.h"
#include "lib/base/wait.h"
#include "lib/db/relay_log_reader.h"

#include <poll.h>
#include <sys/socket.h>

#include <cstdint>

namespace mmm::db {

namespace {

// MySQL Internals, "COM_BINLOG_DUMP".
constexpr std::uint64_t dump_command = 0x12;
/// Not BINLOG_DUMP_NON_BLOCK: MariaDB may wait for ever for a replica to leave that is gone before
/// its thread for acknowledgements has seen it.
constexpr std::uint64_t wait_for_more = 0;
/// Of no replica: a server ends the connection of one that seems to connect twice.
constexpr std::uint64_t nobodys_server_id = 4294967294;

void append(std::string& packet, std::uint64_t number, int bytes)
{
    for (int i = 0; i < bytes; ++i) {
        packet += static_cast<char>(number >> (8 * i) & 0xff);
    }
}

/// The server takes everything before `place` for acknowledged.
Result<Connection> connect_as_replica(
    const Endpoint& endpoint,
    const Account& account,
    const model::LogPlace& place,
    Deadline deadline)
{
    auto connection = Connection::open(endpoint, account, deadline);
    RETURN_IF_ERROR(connection);
    if (connection->is_encrypted()) {
        return Error{Errc::unsupported, "the writer accepts no login without TLS"};
    }
    auto introduced = connection->execute(
        "SET @rpl_semi_sync_slave=1, @rpl_semi_sync_replica=1, @master_binlog_checksum='NONE',"
        " @source_binlog_checksum='NONE',"
        " @master_heartbeat_period=10000000, @source_heartbeat_period=10000000"); // ns
    RETURN_IF_ERROR(introduced);
    const auto packet = binlog_request(place);
    if (::send(connection->socket(), packet.data(), packet.size(), MSG_NOSIGNAL) !=
        static_cast<ssize_t>(packet.size())) {
        return system_error("ask for the binary log");
    }
    // It has taken note when it begins to answer, at the latest with a heartbeat. The next one
    // tells it that nobody listens any more.
    pollfd answer{connection->socket(), POLLIN, 0};
    if (::poll(&answer, 1, static_cast<int>(deadline.remaining().count())) != 1) {
        return Error{Errc::timeout, "the server does not send its binary log"};
    }
    return connection;
}

} // namespace

std::string binlog_request(const model::LogPlace& place)
{
    std::string body;
    append(body, dump_command, 1);
    append(body, place.position, 4);
    append(body, wait_for_more, 2);
    append(body, nobodys_server_id, 4);
    body += place.file;
    std::string packet;
    append(packet, body.size(), 3);
    append(packet, 0, 1); // the first packet of a command
    return packet + body;
}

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
