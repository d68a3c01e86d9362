// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// MariaDB's global transaction ids. Pure.
// A position names the last transaction of each domain ("0-1-100": domain 0, written by server 1,
// sequence number 100). A state names the last transaction of each server in each domain, and so
// shows what a server has ever logged (MariaDB Knowledge Base, "Global Transaction ID",
// @@gtid_binlog_state).
#pragma once

#include "lib/base/result.h"

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// A set of "at most one transaction per domain": @@gtid_slave_pos, @@gtid_binlog_pos, Gtid_IO_Pos.
class MariadbPosition {
public:
    struct Last {
        std::uint32_t server = 0;
        std::uint64_t sequence = 0;

        bool operator==(const Last&) const = default;
    };

    /// Text as the server prints it; empty text is the empty position.
    static Result<MariadbPosition> parse(std::string_view text);

    [[nodiscard]] std::string to_text() const;

    [[nodiscard]] bool empty() const { return last_.empty(); }

    /// True if a server at this position has reached `other` in every domain of `other`.
    [[nodiscard]] bool covers(const MariadbPosition& other) const;

    /// Returns the later of both positions, domain by domain.
    [[nodiscard]] MariadbPosition merged_with(const MariadbPosition& other) const;

    /// Returns how many transactions `other` is ahead, over all domains. Across a gap
    /// (number_gap.h), counts only the transactions that are known to exist.
    [[nodiscard]] std::uint64_t missing_up_to(const MariadbPosition& other) const;

    /// Returns what a server at `other` must still wait for: this position without the domains in
    /// which `other` has reached it. (A server waits only for its applier, which never applies the
    /// server's own writes.)
    [[nodiscard]] MariadbPosition ahead_of(const MariadbPosition& other) const;

    /// Returns the entries for which `wanted(domain, server)` is true.
    template<typename Wanted>
    [[nodiscard]] MariadbPosition only(const Wanted& wanted) const
    {
        auto part = *this;
        std::erase_if(part.last_, [&](const auto& entry) {
            return !wanted(entry.first, entry.second.server);
        });
        return part;
    }

    [[nodiscard]] const std::map<std::uint32_t, Last>& domains() const { return last_; }

    bool operator==(const MariadbPosition&) const = default;

private:
    friend MariadbPosition to_position(const struct GtidRange& range);
    friend MariadbPosition executed_of_noted(
        const MariadbPosition& noted,
        std::uint32_t server,
        const MariadbPosition& position,
        const class MariadbState& state);

    std::map<std::uint32_t, Last> last_;
};

/// Returns the part of `noted` (@@gtid_slave_pos) that the server has really executed. `position`
/// and `state` are those of its binary log. In a ring, a server's own writes come back from its
/// replicas and enter gtid_slave_pos while their commit still waits for semi-sync. If the server
/// crashes and rolls them back, gtid_slave_pos keeps them (seen on 10.11.19). So an own transaction
/// beyond the end of the server's binlog does not count, provided the binlog has that domain.
MariadbPosition executed_of_noted(
    const MariadbPosition& noted,
    std::uint32_t server,
    const MariadbPosition& position,
    const class MariadbState& state);

/// Transactions of one server in one domain, both ends included.
struct GtidRange {
    std::uint32_t domain = 0;
    std::uint32_t server = 0;
    std::uint64_t first = 0;
    std::uint64_t last = 0;

    bool operator==(const GtidRange&) const = default;
};

/// The position whose only transaction is the last of the range.
MariadbPosition to_position(const GtidRange& range);

/// "0-1-101..105,0-2-7"
std::string to_text(const std::vector<GtidRange>& ranges);

/// @@gtid_binlog_state: for each domain and server the last sequence number in the binary log.
class MariadbState {
public:
    static Result<MariadbState> parse(std::string_view text);

    [[nodiscard]] std::string to_text() const;

    /// Returns this state extended by `position`. A server that was cloned from another has the
    /// other's position, but not its binary log.
    [[nodiscard]] MariadbState with(const MariadbPosition& position) const;

    /// Returns the later of both states, for each server and domain.
    [[nodiscard]] MariadbState merged_with(const MariadbState& other) const;

    /// Returns the entries for which `wanted(domain, server)` is true.
    template<typename Wanted>
    [[nodiscard]] MariadbState only(const Wanted& wanted) const
    {
        auto part = *this;
        std::erase_if(part.last_, [&](const auto& entry) {
            return !wanted(entry.first.domain, entry.first.server);
        });
        return part;
    }

    /// Returns the last sequence number of a server in a domain; 0 if there is none.
    [[nodiscard]] std::uint64_t last_of(std::uint32_t domain, std::uint32_t server) const;

    /// Returns the transactions that this server has and `other` lacks. Sequence numbers rise in
    /// each domain across all servers (gtid_strict_mode enforces that). So everything before a
    /// common transaction counts as common, even if `other` started from a copy and never logged
    /// it.
    [[nodiscard]] std::vector<GtidRange> ranges_beyond(const MariadbState& other) const;

    /// The same as text: "0-1-101..105"; empty when there is nothing.
    [[nodiscard]] std::string beyond(const MariadbState& other) const;

    [[nodiscard]] bool within(const MariadbState& other) const
    {
        return ranges_beyond(other).empty();
    }

    bool operator==(const MariadbState&) const = default;

private:
    struct Origin {
        std::uint32_t domain = 0;
        std::uint32_t server = 0;

        auto operator<=>(const Origin&) const = default;
    };

    /// The latest transaction of the domain that both have.
    [[nodiscard]] std::uint64_t last_common(const MariadbState& other, std::uint32_t domain) const;

    std::map<Origin, std::uint64_t> last_;
};

} // namespace mmm::model
