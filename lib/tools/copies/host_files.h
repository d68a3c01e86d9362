// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The files in a data directory that are the host's and not the data's: keys of encrypted tables,
// certificates, persisted settings. They stay when the data is exchanged.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/copies/sandbox.h"

#include <string>
#include <vector>

namespace mmm::copies {

/// Those without which a server may not start or not read its tables, relative to the data
/// directory. Errors: those of read_server_files().
Result<std::vector<std::string>> files_needed_to_start(const LocalServer& server);

/// Gives a directory a copy of each of these that it lacks.
Result<> lend_host_files(const LocalServer& server, const std::string& directory);

/// Gives new data, on the same file system, all the host's files that it lacks, and the host's
/// certificates and persisted settings in any case.
Result<> keep_host_files(const std::string& datadir, const std::string& directory);

/// Where a program in sandbox_for() sees its directory: in the place of the host's data. So paths
/// of the option file lead to the copy, and AppArmor's profile of the server allows them.
std::string place_in_sandbox(const LocalServer& server, const std::string& directory);

/// For a program that works on a copy: nothing else can be written, but for MySQL's keyring, which
/// has to keep the keys that the copy is given. Errors: those of read_server_files().
Result<Sandbox> sandbox_for(const LocalServer& server, const std::string& directory);

} // namespace mmm::copies
