// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Compares the rows of one table, while clients write.
//
// All servers compute the checksum of a range of keys at the same time. A range with different
// checksums is divided until single rows are left. Such a row may just be on its way to the
// replica. So a difference is reported only if both sides were read at the same point of the binary
// log (gentle_read.h).
#pragma once

#include "lib/base/result.h"
#include "lib/tools/compare/compared_server.h"
#include "lib/tools/model/compare/row_differences.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace mmm::control {

/// One host's side of a table.
struct TableOutcome {
    ComparedServer* host = nullptr;
    std::vector<model::RowRun> runs = {};
    std::string difference = {}; ///< what the runs do not show
    std::string omission = {};   ///< why rows were not compared
    /// Set if nothing more can be compared on this host.
    std::optional<Error> end = std::nullopt;
    std::uint64_t rows = 0;
    bool has_fewer_rows = false; ///< DataDifference::has_fewer_rows
};

/// Fills in the outcomes, whose hosts all have the reference's columns. `tell_rows` gets the number
/// of rows that are done.
void compare_table(
    ComparedServer& reference,
    const model::StoredTable& table,
    model::JsonChecksum json,
    const CompareMonitor& monitor,
    const std::function<void(std::uint64_t)>& tell_rows,
    std::vector<TableOutcome>& outcomes);

} // namespace mmm::control
