// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps backups from landing on the host's own disk, beneath a file system that is not mounted.
#pragma once

#include "lib/base/result.h"

#include <string>

namespace mmm::copies {

/// Errors: bad_on_this_host if the directory belongs on a file system that is not mounted, by
/// /etc/fstab or because the directory was on that file system at an earlier call.
Result<> check_backup_mount(const std::string& directory);

} // namespace mmm::copies
