// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A directory of backups. Each is a directory of its own, named after its time in UTC, with the
// stream of the copy ("data") and what it says of itself ("about", lines of name=value).
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/file_lock.h"
#include "lib/base/result.h"
#include "lib/copies/local_server.h"
#include "lib/model/copies/backup_set.h"

#include <cstdint>
#include <string>
#include <vector>

namespace mmm::copies {

class BackupFolder {
public:
    explicit BackupFolder(std::string path)
        : path_(std::move(path))
    {
    }

    [[nodiscard]] const std::string& path() const { return path_; }

    /// The complete ones, in the order of time. Errors: bad_on_this_host when the directory cannot
    /// be read.
    [[nodiscard]] Result<std::vector<model::Backup>> list() const;

    /// Makes the directory when it is missing. One at a time changes it. Errors: conflict when
    /// another one does.
    [[nodiscard]] Result<FileLock> lock() const;

    /// A directory for a backup that is being taken; what one that was killed left is removed.
    /// Needs the lock.
    [[nodiscard]] Result<std::string> begin() const;

    /// Makes a backup of the begun directory, which outlasts a loss of power.
    [[nodiscard]] Result<> complete(const std::string& begun, const model::Backup& backup) const;

    [[nodiscard]] Result<> remove(const std::string& name) const;

    [[nodiscard]] std::string path_of(const std::string& name) const;

private:
    std::string path_;
};

/// The name of a backup that is taken at this time: "20261218T053000Z". Pure.
std::string backup_name(std::int64_t seconds_since_epoch);

/// Unpacks a chain of backups, the full one first, and makes of it data that a server can start on.
Result<> unpack_backup(
    const LocalServer& server,
    const BackupFolder& folder,
    const std::vector<model::Backup>& chain,
    const std::string& directory,
    const Stopped& stopped);

} // namespace mmm::copies
