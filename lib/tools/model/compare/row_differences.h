// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which rows of a range of keys differ between two servers. Pure.
#pragma once

#include "lib/tools/model/compare/exact_rows.h"

#include <cstdint>
#include <string>
#include <vector>

namespace mmm::model {

struct RowChecksum {
    RowKey key;
    std::string checksum;
};

/// What a host has, compared with the reference.
enum class RowFault { other_values, missing, extra };

struct SuspectRow {
    RowKey key;
    RowFault fault = RowFault::other_values;
    std::size_t place = 0; ///< among the reference's rows; for an extra row, among the host's
    std::string checksums; ///< of both servers
};

/// Both lists are in the order of the key, and so is each kind of fault in the result.
std::vector<SuspectRow>
find_suspects(const std::vector<RowChecksum>& reference, const std::vector<RowChecksum>& host);

/// Neighbouring rows with the same fault.
struct RowRun {
    RowFault fault = RowFault::other_values;
    std::string first; ///< key_label()
    std::string last;
    std::uint64_t rows = 1;

    bool operator==(const RowRun&) const = default;
};

/// `rows` is a part of what find_suspects() has returned.
std::vector<RowRun> runs_of(const StoredTable& table, const std::vector<SuspectRow>& rows);

} // namespace mmm::model
