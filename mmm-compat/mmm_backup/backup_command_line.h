// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The command line of mmm_backup, with MMM's options. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/model/copies/copy_effort.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace mmm::backup {

enum class Task : std::uint8_t { take, verify, list, archive };

struct BackupCommand {
    Task task = Task::take;
    std::string directory = {};  ///< empty: as the settings or mmm_tools.conf say, or the usual one
    std::string settings = {};   ///< their file; empty: the usual one
    std::string backup = {};     ///< to be verified; empty: the last one
    std::string host = {};       ///< MMM's --host; has to be this one
    std::string database = {};   ///< of a cluster with several; empty: the only one
    std::string tools_file = {}; ///< MMM's --config
    std::string work_directory = {};
    std::string compression = {};
    bool compress = false;
    bool incremental = false;
    bool writer = false;    ///< also when this host is the writer
    bool if_spared = false; ///< only where this host can best be spared
    std::size_t keep = 0;   ///< 0: all
    model::CopyEffort effort = {};
    std::uint64_t limit_rate = 0; ///< bytes a second; 0: as fast as it goes
    bool skips_space_check = false;
    bool shows_progress = false; ///< also without a terminal
    bool dry_run = false;
    bool json = false;
    std::vector<std::string> notes = {}; ///< on options of MMM's that mean nothing here
    std::string text = {};               ///< help or version: to be printed, and nothing else done
};

/// Errors: bad_parameter, in one line.
Result<BackupCommand>
parse_backup_command(const std::vector<std::string>& arguments, const std::string& version);

} // namespace mmm::backup
