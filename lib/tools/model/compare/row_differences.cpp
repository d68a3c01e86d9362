// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/compare/row_differences.h"

#include "lib/base/cat.h"

#include <map>

namespace mmm::model {

std::vector<SuspectRow>
find_suspects(const std::vector<RowChecksum>& reference, const std::vector<RowChecksum>& host)
{
    // Only the server knows the collation's order, so keys are matched by their bytes.
    std::map<RowKey, std::string> unmatched;
    for (const auto& row : host) {
        unmatched[row.key] = row.checksum;
    }
    std::vector<SuspectRow> suspects;
    for (std::size_t i = 0; i < reference.size(); ++i) {
        const auto& [key, checksum] = reference[i];
        const auto match = unmatched.extract(key);
        if (match.empty()) {
            suspects.push_back({key, RowFault::missing, i, cat(checksum, "/")});
        } else if (match.mapped() != checksum) {
            suspects.push_back(
                {key, RowFault::other_values, i, cat(checksum, "/", match.mapped())});
        }
    }
    for (std::size_t i = 0; i < host.size(); ++i) {
        if (unmatched.contains(host[i].key)) {
            suspects.push_back({host[i].key, RowFault::extra, i, cat("/", host[i].checksum)});
        }
    }
    return suspects;
}

std::vector<RowRun> runs_of(const StoredTable& table, const std::vector<SuspectRow>& rows)
{
    std::vector<RowRun> runs;
    const SuspectRow* previous = nullptr;
    for (const auto& row : rows) {
        const auto label = key_label(table, row.key);
        if (previous != nullptr && previous->fault == row.fault &&
            previous->place + 1 == row.place) {
            runs.back().last = label;
            ++runs.back().rows;
        } else {
            runs.push_back({row.fault, label, label});
        }
        previous = &row;
    }
    return runs;
}

} // namespace mmm::model
