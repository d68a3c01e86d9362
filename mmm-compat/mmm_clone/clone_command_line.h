// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The command line of mmm_clone. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/command/declaration.h"
#include "lib/tools/model/copies/clone_plan.h"

#include <string>
#include <vector>

namespace mmm::clone {

struct CloneCommand {
    CloneWish wish;
    std::string database; ///< of a cluster with several; empty: the only one
    bool dry_run = false;
    bool json = false;
    bool is_automatic = false;
    std::string text; ///< help or version: to be printed, and nothing else done
};

/// Errors: bad_parameter, in one line.
Result<CloneCommand> parse_clone_command(
    const std::vector<std::string>& arguments,
    const std::string& version,
    const command::Suggestions& hosts = {});

} // namespace mmm::clone
