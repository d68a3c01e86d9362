// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What is known about a host's rows, beyond its GTID set: the result of the last comparison, and a
// crash or a write that may have changed rows. All are permanent node attributes. Pure.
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
    /// True if the host had its data before the cluster had the host, and no comparison has found
    /// that data equal since. Nobody knows what was skipped or written there in the years before.
    bool is_inherited = false;

    [[nodiscard]] std::string to_text() const;
    /// Empty for an attribute that is not set, or damaged.
    static std::optional<LastComparison> parse(std::string_view text);
    bool operator==(const LastComparison&) const = default;
};

/// Tables that may differ between hosts whose GTIDs are equal, until they are compared:
/// - MyISAM and Aria tables that were being written at a crash. A statement that was under way has
///   changed some rows, and is in no binary log.
/// - All tables after a crash of a server that did not sync each commit. InnoDB and the binary log
///   may have lost different commits.
/// - Sequences and prepared XA transactions after a crash, and the tables of a DDL statement that a
///   writer may have executed without logging it.
/// - InnoDB tables that MariaDB has lately committed without an XID (binlog_file.h).
/// - MEMORY tables after any start.
/// - Tables that somebody has written on the read-only master. Over the ring such a row replaces
///   the writer's, while the writer's replaces it.
struct UncheckedTables {
    std::int64_t at = 0;             ///< seconds since the epoch, when the agent noticed it
    std::vector<std::string> tables; ///< the first few; lib/node/doubted_tables.h has all
    bool was_unsynced = false;       ///< concerns all tables
    /// When the agent noticed a loss of power, which takes confirmed rows from such tables; or 0.
    std::int64_t lost_power_at = 0;
    bool has_sequences = false;
    bool has_unknown_xa = false;
    /// As the server's files name them. The schema alone stands for a table that is gone.
    std::vector<std::string> altered = {};
    std::vector<std::string> emptied = {}; ///< the first few MEMORY tables

    /// False if only MEMORY tables are in doubt.
    [[nodiscard]] bool is_of_crash() const;

    /// Keeps the doubts of an earlier start.
    [[nodiscard]] UncheckedTables merged_with(const UncheckedTables& earlier) const;

    [[nodiscard]] std::string to_text() const;
    static std::optional<UncheckedTables> parse(std::string_view text);
    bool operator==(const UncheckedTables&) const = default;
};

/// Ends a list of tables that was cut short.
constexpr std::string_view further_tables = "further tables";

/// The first of the names, and further_tables for the rest.
std::vector<std::string> first_tables(std::vector<std::string> names, std::size_t count);

/// What follows the name of a host with LastComparison::is_inherited.
constexpr std::string_view inherited_data_words =
    "has data from before the cluster, which no comparison has found equal to the writer's";

/// "its data differs from M1 in shop.orders", for a comparison with that result.
std::string describe_difference(const LastComparison& comparison);
std::string describe_crash(const UncheckedTables& crash);

/// Returns why the host may have other rows than its GTIDs say; empty if nothing speaks for that.
/// With durability=lossless such a host is no candidate and serves no readers.
std::string describe_doubt_of_data(
    const std::optional<LastComparison>& comparison, const std::optional<UncheckedTables>& crash);

std::string describe_ring_write(const UncheckedTables& write);

} // namespace mmm::model
