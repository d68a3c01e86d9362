// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Where the transactions of a binary log begin and end, event by event. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/binlog/binlog_event.h"
#include "lib/model/gtid/transactions.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace mmm::model {

/// The CRC-32 of events. `sum` is that of the bytes before, or 0.
std::uint32_t extend_checksum(std::uint32_t sum, std::string_view bytes);

/// A whole query event, without the strict modes in its sql_mode. Nothing for any
/// other event, or one that has no such mode. A damaged event stays one with a wrong checksum.
std::optional<std::string> without_strict_mode(std::string event);

struct LoggedTransaction {
    Transactions gtid;
    /// Of MariaDB: the same as numbers.
    std::optional<GtidRange> numbers = std::nullopt;
    /// Of MySQL: the transaction that its server wrote before; empty for the first.
    Transactions predecessor = {};
    /// When the writer committed it, in seconds since the epoch. Only MySQL 8 and later tell that;
    /// others tell when its last statement began.
    std::int64_t time = 0;
    std::uint64_t begin = 0; ///< offsets in the file
    std::uint64_t end = 0;
};

class EventGrouper {
public:
    /// So many bytes of the beginning of an event are enough for add().
    static constexpr std::size_t enough = 8192;

    /// Takes the next event, which begins at `offset`. Gives the transaction that is complete with
    /// it. Errors: unsupported for a transaction without GTID; malformed_input.
    Result<std::optional<LoggedTransaction>>
    add(const EventHead& head, std::string_view event, std::uint64_t offset);

    /// The last event is one with which a server closes a file.
    [[nodiscard]] bool is_closed() const { return is_closed_; }

private:
    /// What the next statement does to the open transaction.
    enum class Statement { ends_it, may_open_it, is_a_part };

    Result<> open(const EventHead& head, std::string_view event, std::uint64_t offset);
    bool ends_with(const EventHead& head, std::string_view event, std::uint64_t offset);

    std::optional<LoggedTransaction> open_;
    Statement statement_ = Statement::ends_it;
    std::optional<std::uint64_t> told_end_; ///< MySQL 8 tells the length beforehand
    /// A server says so when it could not log a change. That stays with the next transaction, so
    /// that no replay gets past it.
    std::optional<std::uint64_t> incident_;
    bool is_closed_ = false;
};

} // namespace mmm::model
