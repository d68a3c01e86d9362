// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which backup and which pieces of the archive lead to where a restore shall end; from when to when
// that is possible; and which pieces no backup needs any more. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/model/copies/archive_line.h"
#include "lib/tools/model/copies/backup_set.h"

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <vector>

namespace mmm::model {

struct RestoreWish {
    /// Empty: the last one from which the end can be reached. One that is named is restored as it
    /// is, unless there is an end.
    std::string backup = {};
    RestoreEnd end = {}; ///< neither a time nor transactions: as far as the archive goes
};

struct PlannedPiece {
    Piece piece; ///< of an outline, it may stand for many
    Withdrawals withdrawals;
};

struct RestorePlan {
    std::vector<Backup> chain; ///< the full backup first
    std::vector<PlannedPiece> pieces = {};
};

/// Seconds since the epoch, as the operator would type them.
using TimeText = std::function<std::string(std::int64_t)>;

/// `archive` may have no piece. Errors: those of chain_of(); refused when no unbroken chain of
/// transactions leads from a backup to the end, with what is missing.
Result<RestorePlan> plan_restore(
    const std::vector<Backup>& backups,
    const ArchiveIndex& archive,
    const RestoreWish& wish,
    const TimeText& time_text);

/// The backup for logs that are not in the archive: those tell themselves whether they lead on.
Result<RestorePlan>
plan_restore_with_logs(const std::vector<Backup>& backups, const RestoreWish& wish);

/// Seconds since the epoch, both included.
struct RestorableSpan {
    std::int64_t from = 0;
    std::int64_t to = 0;

    bool operator==(const RestorableSpan&) const = default;
};

/// The times to which the database can be restored without the pieces of these numbers; oldest
/// first.
std::vector<RestorableSpan> restorable_spans(
    const std::vector<Backup>& backups,
    const ArchiveIndex& archive,
    const std::set<std::uint64_t>& missing = {});

/// The number of the first piece that one of these backups needs; the last piece always stays.
std::uint64_t first_needed_piece(const std::vector<Backup>& backups, const ArchiveIndex& archive);

} // namespace mmm::model
