// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Splits a log without GTID into transactions, so that two servers' logs can be compared. Pure.
#pragma once

#include "lib/model/log/placed_events.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mmm::model {

/// The parts of an event that are identical in the binlog of its originating server and in the
/// binlog of a replica that executed it.
struct EventMark {
    std::string type;
    std::uint32_t server_id = 0;
    /// The statement, or the table and the flags of row events. Table ids and transaction ids are
    /// left out, because each server assigns its own.
    std::string text;
    /// Size in bytes of a table map or row event, which a replica logs unchanged; 0 for other
    /// events.
    std::uint64_t size = 0;

    bool operator==(const EventMark&) const = default;
};

/// "Query of server 1 (create table t (i int))"
std::string to_text(const EventMark& mark);

/// A transaction, or a statement outside of one.
struct EventGroup {
    std::vector<EventMark> events;
    LogPlace begin;
    LogPlace end;
    /// True if the server was killed after it had logged the previous group.
    bool after_crash = false;
};

/// What to do where a log has a hole, or an event that cannot be compared.
enum class AtGap {
    start_anew, ///< drop the groups before the hole
    stop,       ///< ignore the groups after the hole
    go_on       ///< continue; for callers that need only the ends of transactions
};

/// The event groups of a log excerpt. For a relay log, positions refer to the source's binlog.
class GroupedLog {
public:
    GroupedLog(const LogExcerpt& excerpt, AtGap at_gap);

    [[nodiscard]] const std::vector<EventGroup>& groups() const { return groups_; }

    /// Returns how many groups end at or before `place`, a position between two groups. Empty if
    /// the excerpt does not reach that position, or if the position is inside a group.
    [[nodiscard]] std::optional<std::size_t> count_before(const LogPlace& place) const;

    /// Returns the last position between two groups; not known() if there is none.
    [[nodiscard]] LogPlace last_place() const;

    /// True if the server was killed after the last group.
    [[nodiscard]] bool crashed_at_end() const { return crashed_; }

    /// Why the groups do not reach further; empty when nothing is in the way.
    [[nodiscard]] const std::string& gap() const { return gap_; }

private:
    void add(const PlacedEvent& placed);
    void add_statement(const PlacedEvent& placed);
    void add_rows(const PlacedEvent& placed);
    void append(const PlacedEvent& placed, std::string text, std::uint64_t size = 0);
    void end_transaction(const PlacedEvent& placed);
    void end_group(const PlacedEvent& placed);
    void meet_gap(std::string why);
    void meet_incomparable(const PlacedEvent& placed, std::string_view what);
    void restart(const PlacedEvent& placed);
    void set_boundary(const LogPlace& place);

    AtGap at_gap_;
    std::vector<EventGroup> groups_;
    /// The positions between groups in log order, each with the number of groups before it.
    std::vector<std::pair<LogPlace, std::size_t>> boundaries_;
    std::string gap_;
    bool stopped_ = false;
    std::optional<EventGroup> open_;
    bool in_transaction_ = false;
    bool lost_ = false;    ///< inside a transaction whose beginning is missing
    bool crashed_ = false; ///< the server was killed before the next group
    std::vector<std::pair<std::string, std::string>> tables_; ///< the tables of open_: id and name
};

} // namespace mmm::model
