// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The backups in a store. Each is a folder of its own, named after its time in UTC, with the stream
// of the copy ("data"), the list of the server's tables ("tables"), and what the backup says of
// itself ("about", lines of name=value), which is written last.
#pragma once

#include "lib/base/file_lock.h"
#include "lib/base/result.h"
#include "lib/tools/copies/store.h"
#include "lib/tools/model/copies/backup_set.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace mmm::copies {

struct BackupList {
    std::vector<model::Backup> backups; ///< the complete ones, the oldest first
    /// By the name of a backup that cannot be used: why not.
    std::map<std::string, std::string> damaged;
};

/// Errors: bad_on_this_host when the store cannot be read.
Result<BackupList> list_backups(const Store& store);

/// One at a time adds and removes backups: of all hosts in a directory, else of this host. Errors:
/// conflict when another one does.
Result<FileLock> lock_backups(const Store& store);

/// The name of a backup that the host takes now; what one that was killed has left is removed.
/// Needs the lock.
Result<std::string> begin_backup(const Store& store, const std::string& host);

/// Makes a backup of the begun folder, which outlasts a loss of power.
Result<> complete_backup(const Store& store, const model::Backup& backup);

/// Also one that was only begun.
Result<> remove_backup(const Store& store, const std::string& name);

/// The name of a backup that is taken at this time: "20261218T053000Z". Pure.
std::string backup_name(std::int64_t seconds_since_epoch);

} // namespace mmm::copies
