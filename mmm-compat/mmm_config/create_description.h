// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The command "mmm_config new".
#pragma once

#include "lib/tools/setup/this_host.h"
#include "mmm-compat/mmm_config/apply.h"
#include "mmm-compat/mmm_config/mmm_files.h"

namespace mmm::config_tool {

/// Writes the description of a new cluster with new passwords, or changes the one that is there,
/// whose passwords and name stay. `names` is for hosts that MMM's files name without an address.
Outcome create_description(
    const CreateDescription& command,
    ThisHost& host,
    const NameService& names,
    const Confirm& confirm);

} // namespace mmm::config_tool
