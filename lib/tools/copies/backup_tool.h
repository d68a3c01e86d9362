// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The programs mariadb-backup and xtrabackup, which are siblings: what each is called, where it is,
// and its arguments.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/model/copies/copy_way.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::copies {

struct BackupTool {
    std::string backup; ///< the program that copies and prepares
    std::string stream; ///< the one that unpacks its stream
    std::string format; ///< of the stream
};

/// Looks beside the server's own program first: several series may be on one host. Errors:
/// missing_software with the package's name.
Result<BackupTool> find_backup_tool(const LocalServer& server, model::CopyWay way);

/// What it says of itself: "10.11.6-MariaDB"; nothing when it is not there.
std::optional<std::string> version_of_tool(const LocalServer& server, model::CopyWay way);

/// The version of a server program: "10.11.6-MariaDB". Errors: missing_software, tool_failed.
Result<std::string> installed_version(const std::string& binary);

/// True if the installed server is known to have GTIDs only with a binary log.
bool needs_log_for_gtids(const LocalServer& server);

/// The way is that of one of these two programs.
bool has_tool(model::CopyWay way);

/// The tool's version in what it prints for --version. Pure.
std::optional<std::string> version_in(std::string_view text);

} // namespace mmm::copies
