// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Where backups are kept, and through which commands of the operator's they go:
// /etc/mmm-ha/backup.cnf.
#pragma once

#include "lib/base/result.h"
#include "lib/config/option_file.h"

#include <string>
#include <vector>

namespace mmm::copies {

constexpr std::string_view usual_backup_settings = "/etc/mmm-ha/backup.cnf";

/// A program by its whole path, and its arguments; empty for none.
using Command = std::vector<std::string>;

struct BackupSettings {
    std::string directory = {}; ///< empty with the next four
    /// "{}" in an argument stands for the path of a file in the store, or of a folder.
    Command put = {};
    Command get = {};
    Command list = {};
    Command remove = {};
    /// From standard input to standard output.
    Command encrypt = {};
    Command decrypt = {};
};

/// Pure. Errors: malformed_input, naming the setting.
Result<BackupSettings> backup_settings_in(const config::OptionGroups& groups);

/// Of the file of that name, or of the usual one if it is there. `directory` is what the command
/// line says, and counts more; `otherwise` counts less. Errors: those of the above, and of
/// config::read_secret_option_file().
Result<BackupSettings> read_backup_settings(
    const std::string& file, const std::string& directory, const std::string& otherwise);

} // namespace mmm::copies
