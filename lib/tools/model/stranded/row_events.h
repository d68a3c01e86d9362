// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What one transaction of a binary log has changed. Pure.
#pragma once

#include "lib/tools/model/stranded/cell_values.h"

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

struct TableName {
    std::string schema;
    std::string name;

    bool operator==(const TableName&) const = default;
    std::strong_ordering operator<=>(const TableName&) const = default;
};

/// A cell for each column of the table; none for a row that is not there.
using RowImage = std::vector<Cell>;

struct RowChange {
    TableName table;
    RowImage before; ///< empty for an insert
    RowImage after;  ///< empty for a delete
};

struct LoggedChanges {
    std::vector<RowChange> rows = {};
    /// What was logged as a statement, whose rows nobody knows.
    std::vector<std::string> statements = {};
    /// Why the lists lack something; empty when they are whole.
    std::string unread = {};
};

/// A transaction that the writer lacks.
struct StrandedTransaction {
    std::string gtid;
    std::int64_t time = 0; ///< seconds since the epoch
    LoggedChanges changes;
    /// The copy of a binary log that has the transaction, if the host's own log no longer has it.
    std::string kept_in = {};
};

/// Whether the events of a file end with a checksum, by the beginning of that file.
bool events_have_checksums(std::string_view beginning);

/// `events` are the bytes of one transaction.
LoggedChanges read_changes(std::string_view events, bool have_checksums);

} // namespace mmm::model
