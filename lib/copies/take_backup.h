// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Takes a backup of the local server into a directory of backups, and proves one by starting a
// server on it.
#pragma once

#include "lib/base/result.h"
#include "lib/copies/backup_folder.h"
#include "lib/copies/local_server.h"
#include "lib/model/copies/backup_set.h"

#include <cstddef>
#include <string>
#include <vector>

namespace mmm::copies {

struct BackupWish {
    std::string host;             ///< the name of this host
    std::string compression = {}; ///< "gzip", "zstd"; empty: none
    /// Only what has changed since the last backup of this host; a full one where there is none to
    /// build on.
    bool incremental = false;
};

struct BackupPlan {
    model::CopySource source;
    model::CopyChoice choice;
    std::string base; ///< the backup that it will build on; empty for a full one
    std::string after_lsn;
};

/// Looks, and changes nothing. Errors: those of choose_copy_way(); refused when the server would
/// have to stand still, or when there is no room.
Result<BackupPlan>
plan_backup(const LocalServer& server, const BackupFolder& folder, const BackupWish& wish);

/// A backup that fails leaves nothing behind.
Result<model::Backup> take_backup(
    const LocalServer& server,
    const BackupFolder& folder,
    const BackupWish& wish,
    const BackupPlan& plan,
    const Stopped& stopped);

struct BackupProof {
    std::size_t tables = 0;
    /// What is wrong, a sentence each; empty when the backup is good.
    std::vector<std::string> faults;
};

/// Restores the backup beside the others, or in another directory, starts a server on it, reads
/// every row, and compares with what was noted when it was taken. Removes all of it again.
Result<BackupProof> prove_backup(
    const LocalServer& server,
    const BackupFolder& folder,
    const std::vector<model::Backup>& chain,
    const std::string& work_directory,
    const Stopped& stopped);

} // namespace mmm::copies
