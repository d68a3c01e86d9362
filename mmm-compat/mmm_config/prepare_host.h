// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Makes the host on which it runs ready for the cluster of a description.
#pragma once

#include "lib/tools/setup/this_host.h"
#include "mmm-compat/mmm_config/apply.h"
#include "mmm-compat/mmm_config/preflight_look.h"

namespace mmm::config_tool {

/// Shows what it would do, asks unless `yes`, does it, and runs the preflight. Doing it again finds
/// nothing to do. `dry_run` ends after the first.
struct HostWish {
    bool yes = false;
    bool dry_run = false;
    bool keeps_nodes = false; ///< as in MakeCluster
};

Outcome prepare_host(
    const Wanted& wanted,
    const HostWish& wish,
    ThisHost& host,
    Preflight& preflight,
    const Confirm& confirm);

} // namespace mmm::config_tool
