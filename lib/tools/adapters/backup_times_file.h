// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What mmm_backup has achieved on this host, for monitoring:
// "/var/lib/mmm-ha/mysql-RESOURCE.backups", which everybody may read.
#pragma once

#include "lib/base/result.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/findings/backup_times.h"

#include <functional>
#include <string>

namespace mmm::config {

/// Nothing is known when there is no such file. Another directory is for tests.
model::BackupTimes read_backup_times(
    const std::string& resource, const std::string& directory = model::lasting_directory);

/// Under a lock: a backup and the archiving of logs come together. Errors: what the system says.
Result<> change_backup_times(
    const std::string& resource,
    const std::function<void(model::BackupTimes&)>& change,
    const std::string& directory = model::lasting_directory);

} // namespace mmm::config
