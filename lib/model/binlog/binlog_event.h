// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Decodes single events of a binary log, of MariaDB and of MySQL. Pure.
// Layouts: MariaDB Knowledge Base, "Replication Protocol"; MySQL's source documentation, "Binlog
// Event".
#pragma once

#include "lib/base/result.h"
#include "lib/model/gtid/mariadb_gtid.h"
#include "lib/model/gtid/transactions.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace mmm::model {

namespace event_type {
constexpr unsigned query = 2;
constexpr unsigned stop = 3;
constexpr unsigned rotate = 4;
constexpr unsigned int_variable = 5;
constexpr unsigned random_seed = 13;
constexpr unsigned user_variable = 14;
constexpr unsigned xid = 16; ///< commits an InnoDB transaction
constexpr unsigned table_map = 19;
constexpr unsigned write_rows_v1 = 23; ///< update and delete have the next two numbers
constexpr unsigned incident = 26;
constexpr unsigned ignorable = 28;
constexpr unsigned rows_query = 29;
constexpr unsigned write_rows = 30; ///< update and delete have the next two numbers
constexpr unsigned mysql_gtid = 33;
constexpr unsigned anonymous_gtid = 34;
constexpr unsigned previous_gtids = 35;
constexpr unsigned xa_prepare = 38;
constexpr unsigned compressed_transaction = 40;
constexpr unsigned tagged_gtid = 42; ///< MySQL 8.3 and later
constexpr unsigned annotate_rows = 160;
constexpr unsigned mariadb_gtid = 162;
constexpr unsigned gtid_list = 163;
constexpr unsigned start_encryption = 164;
constexpr unsigned compressed_query = 165;
} // namespace event_type

constexpr std::string_view log_magic{"\xfe\x62\x69\x6e", 4};
constexpr std::size_t event_head_size = 19;
constexpr std::size_t event_checksum_size = 4;
/// The lowest bit of this byte of a file's first event is set until the server closes the file.
constexpr std::size_t in_use_flag_at = 17;

struct EventHead {
    std::int64_t time = 0; ///< seconds since the epoch
    unsigned type = 0;
    std::uint32_t server_id = 0;
    std::uint32_t size = 0; ///< of the whole event
    std::uint32_t end = 0;  ///< end_log_pos; some events have 0 here

    /// True if the event begins a transaction and names its GTID.
    [[nodiscard]] bool is_gtid() const
    {
        return type == event_type::mysql_gtid || type == event_type::tagged_gtid ||
               type == event_type::mariadb_gtid;
    }
};

/// Empty if the bytes are too few for a header, or name an impossible size.
std::optional<EventHead> head_of_event(std::string_view bytes);

/// The bytes of a header, without flags.
std::string bytes_of(const EventHead& head);

/// True if the header of a whole event stands anywhere in `bytes`, which begin at `offset` of a
/// file of `file_size` bytes. This tells damage in the middle of a log from the torn end that a
/// crash leaves.
bool contains_event(std::string_view bytes, std::uint64_t offset, std::uint64_t file_size);

/// The error for an unreadable event at this offset of a file.
Error damaged_event_at(std::uint64_t offset);

/// The error for a log that was written with gtid_mode=OFF.
Error log_without_gtid();

struct GtidEvent {
    Transactions gtid;
    /// MariaDB: the GTID as numbers.
    std::optional<GtidRange> numbers = std::nullopt;
    bool is_one_statement = false; ///< MariaDB: no BEGIN and COMMIT surround the statement
    /// MySQL: "UUID" or "UUID:TAG", and the number that follows.
    std::string origin = {};
    std::uint64_t number = 0;
    std::uint64_t committed_us = 0; ///< MySQL 8: when the writer committed, since the epoch; else 0
    std::uint64_t length = 0;       ///< MySQL 8: the bytes of the whole transaction; else 0

    /// "0-1-7", "UUID:7" or "UUID:TAG:7"
    [[nodiscard]] std::string to_text() const;
    /// MySQL: the GTID with the number before. Empty for the first, and on MariaDB.
    [[nodiscard]] Transactions predecessor() const;
};

/// Decodes an event for which is_gtid() is true. Errors: malformed_input.
Result<GtidEvent> decode_gtid_event(const EventHead& head, std::string_view event);

/// Decodes the second event of a file: the GTIDs that the server had logged before that file.
/// Errors: unsupported for a log that is encrypted or has no GTIDs; malformed_input.
Result<Transactions> logged_before(std::string_view event);

/// The text of a query event, followed by the event's checksum if the log has checksums. Empty if
/// the event is too short.
std::string_view statement_in(std::string_view event);

/// When the statement of a query event was logged, in seconds since the epoch.
std::int64_t end_time_of_statement(const EventHead& head, std::string_view event);

} // namespace mmm::model
