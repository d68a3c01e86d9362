// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// MySQL's global transaction ids. Pure.
// A GTID set names each transaction by its originating server and its number on that server:
// "3e11fa47-71ca-11e1-9e33-c80aa9429562:1-5:7". From 8.3 on a transaction may carry a tag as well,
// "...:1-5:7:tag:1-3", and is numbered within that tag (MySQL Reference Manual, "GTID Sets").
#pragma once

#include "lib/base/result.h"

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// A set of transactions: @@gtid_executed, @@gtid_purged, Retrieved_Gtid_Set.
class MysqlGtidSet {
public:
    /// The highest transaction number that the server accepts (2^63 - 2).
    static constexpr std::uint64_t last_number = 9223372036854775806U;

    /// Text as any version prints it; empty text is the empty set. Intervals may overlap and stand
    /// in any order. Errors: malformed_input, naming the part that cannot be read.
    static Result<MysqlGtidSet> parse(std::string_view text);

    /// Returns one sorted line in canonical form that parse() can read.
    [[nodiscard]] std::string to_text() const;

    [[nodiscard]] bool empty() const { return members_.empty(); }

    /// Returns the number of transactions, capped at the largest std::uint64_t.
    [[nodiscard]] std::uint64_t count() const;

    [[nodiscard]] MysqlGtidSet united_with(const MysqlGtidSet& other) const;

    /// This set without what is in `other`.
    [[nodiscard]] MysqlGtidSet minus(const MysqlGtidSet& other) const;

    /// True if this set contains all of `other`.
    [[nodiscard]] bool covers(const MysqlGtidSet& other) const;

    /// True if all transactions originated on the server with this @@server_uuid, whatever their
    /// tags. True for the empty set.
    [[nodiscard]] bool only_from(std::string_view server_uuid) const;

    /// Returns each GTID separately, in the form that SET gtid_next takes.
    [[nodiscard]] std::vector<std::string> each() const;

    /// Returns the transactions that originated on this server, whatever their tags.
    [[nodiscard]] MysqlGtidSet of_server(std::string_view server_uuid) const;

    /// Returns the @@server_uuid of each originating server, once.
    [[nodiscard]] std::vector<std::string> servers() const;

    bool operator==(const MysqlGtidSet&) const = default;

private:
    /// The scope of a numbering: a server and a tag, both in lower case. The tag is empty for
    /// ordinary transactions.
    struct Origin {
        std::string uuid;
        std::string tag;

        auto operator<=>(const Origin&) const = default;
    };

    /// Both ends included.
    struct Interval {
        std::uint64_t first = 0;
        std::uint64_t last = 0;

        bool operator==(const Interval&) const = default;
    };

    using Intervals = std::vector<Interval>;
    using Members = std::map<Origin, Intervals>;

    static Result<> parse_server(std::string_view text, Members& members);
    static Result<Interval> parse_interval(std::string_view text);
    static Intervals merged(Intervals intervals);
    static Intervals without(const Intervals& from, const Intervals& what);

    /// Each origin has at least one interval. Intervals are sorted, with a gap between any two.
    Members members_;
};

} // namespace mmm::model
