// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A cluster can have two marks: in 0.7.0 its first backup and its first archive run each drew one
// when they began at the same time. Pure.
#pragma once

#include "lib/tools/model/copies/archive_index.h"
#include "lib/tools/model/copies/backup_set.h"

#include <string>
#include <vector>

namespace mmm::model {

/// Returns true if the backup and the archive have different marks, and began at about the same
/// time. That alone does not prove that they belong to one cluster.
bool may_have_split_marks(const Backup& first_backup, const ArchiveIndex& archive);

/// If the archive has one of the cluster's `marks`, gives that mark to every backup that has
/// another of them. Restore plans can then combine these backups with the archived logs.
std::vector<Backup> with_mark_of_archive(
    std::vector<Backup> backups,
    const ArchiveIndex& archive,
    const std::vector<std::string>& marks);

} // namespace mmm::model
