// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The command line of mmm_restore, with MMM's options.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/restored_data.h"

#include <string>
#include <vector>

namespace mmm::restore {

struct RestoreCommand {
    std::string source = {};   ///< the directory of the backups; empty: the usual one
    std::string settings = {}; ///< their file; empty: the usual one
    copies::RestoreOrder order = {};
    model::CopyEffort effort = {};
    std::string destination = {}; ///< only the data, into this directory
    std::string served = {};      ///< only start a server on this directory
    std::string database = {};    ///< of a cluster with several; empty: the only one
    std::string tools_file = {};  ///< MMM's --config
    bool list = false;
    bool cluster = false;     ///< all hosts
    bool removes_old = false; ///< only remove the data that a restore has replaced
    bool discard = false;
    bool dry_run = false;
    bool json = false;
    std::vector<std::string> notes = {}; ///< on options of MMM's that mean something else here
    std::string text = {};               ///< help or version: to be printed, and nothing else done
};

/// Errors: bad_parameter, in one line.
Result<RestoreCommand>
parse_restore_command(const std::vector<std::string>& arguments, const std::string& version);

} // namespace mmm::restore
