// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// File systems that are mounted right below a data directory, in an exchange of data: they stay
// where they are, and each has its part of the old data and of the new in itself. So do the
// directories of InnoDB's own files (config::DataHome).
#pragma once

#include "lib/base/result.h"
#include "lib/config/data_homes.h"
#include "lib/model/server/data_directory.h"

#include <string>
#include <vector>

namespace mmm::copies {

/// Their names in the data directory. Errors: refused for one that is mounted deeper.
Result<std::vector<std::string>> mounts_below(const std::string& datadir);

/// Takes the mount's part out of the new data, `part`, onto the mount. Again does no harm.
Result<> bring_part_to_mount(const std::string& part, const std::string& mount);

/// Again does no harm, until fill_mount() has begun.
Result<> clear_mount(const std::string& mount);

/// Again does no harm.
Result<> fill_mount(const std::string& mount);

/// The names of the home's files that are in `directory`.
std::vector<std::string> files_of_home(const config::DataHome& home, const std::string& directory);

/// Takes the home's files out of the new data: into their folder there, or as bring_part_to_mount()
/// does. Again does no harm.
Result<> bring_files_home(const config::DataHome& home, const std::string& data);

/// As clear_mount(), for a home outside of the data directory. Its other files stay.
Result<> clear_home(const config::DataHome& home);

/// Where a mount has its old data after an exchange, and its new data before.
std::string old_part_of(const std::string& mount);
std::string new_part_of(const std::string& mount);

/// What is in a data directory, or on such a mount, and goes with the data.
bool is_data(std::string_view name);

} // namespace mmm::copies
