// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The ways through an archive: pieces that lead from one to the next without a hole. Pure.
//
// A writer that is lost may have archived transactions that the next one lacks. The next piece
// then begins before these, and so withdraws them. A restore of the cluster and a hole each end a
// line and begin another; the old one stays good for the times before.
#pragma once

#include "lib/tools/model/copies/archive_index.h"

#include <cstdint>
#include <memory>
#include <vector>

namespace mmm::model {

/// Where later pieces of a line have begun: what is beyond one of these positions is withdrawn.
struct Withdrawals {
    /// Shared by the steps of a line.
    std::vector<std::shared_ptr<const Transactions>> limits = {};

    [[nodiscard]] bool leave(const Transactions& transactions) const;
};

struct LineStep {
    const Piece* piece = nullptr; ///< of the index, which has to outlive the line
    Withdrawals withdrawals = {};
    /// The restores of the cluster before and after it, in seconds since the epoch. The same GTID
    /// may name another transaction outside of this time.
    std::int64_t era_from = 0;
    std::int64_t era_to = 0;
};

struct ArchiveLine {
    std::vector<LineStep> steps = {}; ///< oldest first
    /// It tells what the database was after the first of these seconds, and up to the second.
    std::int64_t from = 0;
    std::int64_t until = 0;

    /// The step with this transaction of MariaDB; a null pointer when the line has not, or has
    /// withdrawn it.
    [[nodiscard]] const LineStep* step_with(const GtidRange& one) const;

    /// A server that has followed the line has been at this position, or beyond it.
    [[nodiscard]] bool passes(const Transactions& position) const;
};

/// Oldest first; the last one is the one that the writer goes on with.
std::vector<ArchiveLine> lines_of(const ArchiveIndex& index);

/// The last transaction of each domain of MariaDB; none for MySQL.
std::vector<GtidRange> last_of_domains(const Transactions& position);

/// Writers have got equally far in both.
bool is_same_position(const Transactions& one, const Transactions& other);

} // namespace mmm::model
