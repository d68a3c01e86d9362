// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/log_bytes.h"

#include "lib/base/text.h"
#include "tests/simulation/gtid_set.h"

#include <charconv>
#include <cstdint>
#include <map>

namespace simulation {

namespace {

// Types of events.
constexpr std::uint64_t query = 2;
constexpr std::uint64_t format_description = 15;
constexpr std::uint64_t xid = 16;
constexpr std::uint64_t mysql_gtid = 33;
constexpr std::uint64_t previous_gtids = 35;
constexpr std::uint64_t mariadb_gtid = 162;

constexpr std::uint64_t first_event_at = 4;
constexpr std::uint64_t first_event_size = 252;

void append_number(std::string& bytes, std::uint64_t number, int size)
{
    for (int i = 0; i < size; ++i) {
        bytes += static_cast<char>(number >> (8U * static_cast<unsigned>(i)) & 0xffU);
    }
}

/// The header of an event (MariaDB KB, "Binlog event header").
void append_header(
    std::string& bytes,
    std::uint64_t type,
    std::uint32_t server,
    std::uint64_t size,
    std::uint64_t flags = 0)
{
    append_number(bytes, 0, 4);
    append_number(bytes, type, 1);
    append_number(bytes, server, 4);
    append_number(bytes, size, 4);
    append_number(bytes, bytes.size() + size, 4);
    append_number(bytes, flags, 2);
}

std::string uuid_bytes(std::string uuid)
{
    std::string bytes;
    std::erase(uuid, '-');
    for (std::size_t i = 0; i + 1 < uuid.size(); i += 2) {
        unsigned byte = 0;
        std::from_chars(uuid.data() + i, uuid.data() + i + 2, byte, 16);
        bytes += static_cast<char>(byte);
    }
    return bytes;
}

} // namespace

std::string first_log_event(std::uint32_t server, bool in_use)
{
    std::string bytes = "\xfe"
                        "bin";
    append_header(bytes, format_description, server, first_event_size, in_use ? 1 : 0);
    return bytes;
}

std::string mariadb_log_bytes(std::uint32_t server, std::span<const Transaction> transactions)
{
    constexpr std::uint64_t gtid_list = 163;
    auto bytes = first_log_event(server, true);
    bytes.resize(first_event_at + first_event_size);
    append_header(bytes, gtid_list, server, first_transaction_at - bytes.size());
    bytes.resize(first_transaction_at);
    for (const auto& transaction : transactions) {
        const auto end = bytes.size() + transaction_size;
        const auto& gtid = transaction.gtid;
        append_header(bytes, mariadb_gtid, gtid.server, transaction_size);
        append_number(bytes, gtid.sequence, 8);
        append_number(bytes, gtid.domain, 4);
        bytes.resize(end);
    }
    return bytes;
}

std::string mysql_log_bytes(std::uint32_t server, std::span<const Transaction> transactions)
{
    constexpr std::uint64_t gtid_size = 100;
    auto bytes = first_log_event(server, true);
    bytes.resize(first_event_at + first_event_size);
    append_header(bytes, previous_gtids, server, first_transaction_at - bytes.size());
    bytes.resize(first_transaction_at);
    bytes.reserve(first_transaction_at + transactions.size() * transaction_size);
    std::map<std::uint32_t, std::string> uuids;
    for (const auto& transaction : transactions) {
        const auto begin = bytes.size();
        const auto& gtid = transaction.gtid;
        const bool changes_data = transaction.kind == Transaction::Kind::client ||
                                  transaction.kind == Transaction::Kind::administrator;
        append_header(bytes, mysql_gtid, gtid.server_id(), gtid_size);
        append_number(bytes, 1, 1); // flags
        auto& uuid = uuids[gtid.server];
        if (uuid.empty()) {
            uuid = uuid_bytes(uuid_of(gtid.server));
        }
        bytes += uuid;
        append_number(bytes, gtid.sequence, 8);
        bytes.resize(begin + gtid_size);
        if (transaction.kind == Transaction::Kind::empty) {
            append_header(bytes, query, gtid.server_id(), gtid_size); // BEGIN; below COMMIT
            bytes.resize(begin + 2 * gtid_size);
        }
        append_header(
            bytes,
            changes_data ? xid : query,
            gtid.server_id(),
            begin + transaction_size - bytes.size());
        if (transaction.kind == Transaction::Kind::maintenance) {
            constexpr std::size_t before_statement = 14; // without variables and schema
            bytes.append(before_statement, '\0').append("FLUSH TABLES ");
        }
        bytes.resize(begin + transaction_size);
    }
    return bytes;
}

} // namespace simulation
