// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The changes of cluster.conf that "mmm_config apply" cannot carry out, because they are not in the
// CIB.
#pragma once

#include "lib/tools/model/configuration/cluster_difference.h"
#include "mmm-compat/mmm_config/apply.h"

namespace mmm::config_tool {

/// Compares the description with this host's files of Corosync, sbd and the server. Adds an
/// obstacle with the operator's steps for each contradiction, and a note for what the site may have
/// set up by itself.
void add_manual_steps(
    const Wanted& wanted,
    const model::ClusterDescription& current,
    ThisHost& host,
    model::ClusterDifference& difference,
    bool hosts_get_prepared = false);

} // namespace mmm::config_tool
