// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What is known about a host's rows, beyond its GTID set: the result of the last comparison, and a
// crash that may have changed rows. Both are permanent node attributes. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

enum class DataResult {
    equal,
    differs,
    incomplete ///< no difference was found, but not everything was compared
};

std::string_view to_text(DataResult result);

/// The last result of "mmm_control compare" for a host, or the writer's own finding that the host's
/// data differs.
struct LastComparison {
    std::int64_t at = 0;   ///< seconds since the epoch, when the comparison began
    std::string reference; ///< the writer, or a standby's source
    DataResult result = DataResult::incomplete;
    /// The first few tables and other objects that differ.
    std::vector<std::string> differing = {};
    bool has_more = false; ///< further objects differ
    /// True if the reference has reset its binary log, and reuses GTIDs that the host already has.
    /// The host skips those transactions, and GTID sets stop showing that after a while.
    bool has_reused_gtids = false;

    [[nodiscard]] std::string to_text() const;
    /// Empty for an attribute that is not set, or damaged.
    static std::optional<LastComparison> parse(std::string_view text);
    bool operator==(const LastComparison&) const = default;
};

/// A crash of a server that has MyISAM or Aria tables. A statement that was under way has changed
/// some rows of such a table, and is in no binary log.
struct UncheckedCrash {
    std::int64_t at = 0;             ///< seconds since the epoch, when the server started again
    std::vector<std::string> tables; ///< the first few

    [[nodiscard]] std::string to_text() const;
    static std::optional<UncheckedCrash> parse(std::string_view text);
    bool operator==(const UncheckedCrash&) const = default;
};

/// "mmm-compared-mysql"
std::string comparison_attribute(std::string_view resource);
/// "mmm-crashed-mysql"
std::string crash_attribute(std::string_view resource);

/// "its data differs from M1 in shop.orders", for a comparison with that result.
std::string describe_difference(const LastComparison& comparison);
std::string describe_crash(const UncheckedCrash& crash);

} // namespace mmm::model
