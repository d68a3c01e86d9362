// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tells a data directory that is empty from one whose disk is not mounted.
#pragma once

#include <set>
#include <string>

namespace mmm::copies {

/// `table` is /proc/self/mounts or /etc/fstab.
std::set<std::string> mount_points_in(const char* table);

/// The directory without symbolic links, and the mount points above and below it:
/// "/srv/mysql on /, /srv".
std::string place_of_data(const std::string& datadir);

/// A mount point above or below the directory that is in /etc/fstab, but not mounted; or empty.
std::string missing_mount(const std::string& datadir);

} // namespace mmm::copies
