// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The result of "mmm_control compare": for people, for programs, and for the cluster's memory.
// Pure.
#pragma once

#include "lib/model/host/data_standing.h"
#include "lib/model/server/table_files.h"
#include "lib/tools/model/compare/row_differences.h"

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace mmm::model {

struct DataDifference {
    SchemaObject object;
    std::string what = {}; ///< a phrase; may be empty if there are runs
    std::vector<RowRun> runs = {};
    bool has_fewer_rows = false; ///< the host, in a table without a key
};

/// Something that was not compared.
struct Omission {
    std::optional<SchemaObject> object; ///< empty if it is unknown which objects were left out
    std::string reason;
};

struct HostComparison {
    std::string host;
    /// The host does not replicate, so the writer's later changes differ, too.
    bool is_apart = false;
    std::vector<DataDifference> differences = {};
    std::vector<Omission> omissions = {};
    std::set<std::string> equal = {}; ///< SchemaObject::to_text() of what was found equal
    std::uint64_t tables = 0;         ///< whose rows were read to the end
    std::uint64_t rows = 0;
    bool has_stopped =
        false; ///< it is apart because its SQL thread has failed, not by a quarantine
    /// False if something was left out that a crash has put in doubt.
    bool covers_crash = true;
    bool covers_memory = true; ///< false unless all MEMORY tables were found equal
    bool is_in_doubt = false;  ///< before the comparison

    [[nodiscard]] DataResult result() const;
};

struct ComparisonReport {
    std::string reference;
    bool is_standby = false;
    bool is_limited = false; ///< by --tables, or to the tables in doubt
    std::int64_t began_at = 0;
    std::int64_t seconds = 0;
    std::vector<HostComparison> hosts = {};
    std::vector<std::string> warnings = {}; ///< about recording the result
    /// False if the tables that are in doubt on the reference were not asked for.
    bool covers_reference = true;
    /// The cluster has no writer, so nothing shows which side of a difference is right.
    bool is_among_peers = false;

    /// The worst of the hosts' results.
    [[nodiscard]] DataResult result() const;
};

/// True if `patterns` is empty, or has "SCHEMA", "SCHEMA.*" or "SCHEMA.NAME".
bool is_selected(const std::vector<std::string>& patterns, const TableName& name);

/// The tables whose rows must be read to clear some hosts.
struct TablesInDoubt {
    bool are_all = false;
    bool are_those_without_transactions = false;
    std::vector<std::string> named = {}; ///< SchemaObject::to_text()
    bool are_sequences = false;
    bool are_those_in_memory = false;
    bool is_xa = false;          ///< the prepared XA transactions are in doubt
    TableFileNames altered = {}; ///< UncheckedTables::altered
    TableFileNames listed = {};  ///< MyISAM and Aria tables, unless all of those are in doubt

    /// Adds what is on record about one host. `list` has all of UncheckedTables::tables.
    void
    add(const std::optional<LastComparison>& comparison,
        const std::optional<UncheckedTables>& crash,
        const std::optional<TableFileNames>& list = std::nullopt);

    /// False if it is enough to compare the definitions of the tables in doubt.
    [[nodiscard]] bool has_definitions_of(const std::string& schema) const;

    [[nodiscard]] bool has(const StoredTable& table) const;

    /// True if a crash stays in doubt while this table is not compared.
    [[nodiscard]] bool is_of_crash(const StoredTable& table) const;
};

/// Stands for all prepared XA transactions in a comparison's results.
SchemaObject prepared_xa_object();

/// What stays on record of a crash or a start; empty if nothing does. `found` are the hosts that
/// were compared for this one: itself, or all others for the writer.
std::optional<UncheckedTables> doubts_after_comparison(
    const UncheckedTables& before,
    const ComparisonReport& report,
    const std::vector<HostComparison>& found);

/// Without a writer, a host's tables are cleared if another host has the same rows, and no host may
/// have better ones. Only a host that is in doubt itself can be outvoted, and only if it lacks rows
/// or is broken. Returns the hosts that agree; empty if they are not enough.
std::vector<HostComparison> agreeing_peers(const std::vector<HostComparison>& peers);

std::string comparison_text(const ComparisonReport& report);
std::string comparison_json(const ComparisonReport& report);

/// What the cluster shall remember of the host from now on. An earlier difference stays until a
/// comparison has covered that object.
std::optional<LastComparison> comparison_to_record(
    const std::optional<LastComparison>& before,
    const ComparisonReport& report,
    const HostComparison& host);

} // namespace mmm::model
