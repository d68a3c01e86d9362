// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Deletes the cluster's secrets on a host that has been removed, by the operator's ssh. Its data
// and its server's settings stay, so that the server can still be started there.
#pragma once

#include "lib/tools/model/mmm_files/mmm_config.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"
#include "lib/tools/setup/this_host.h"

#include <string>
#include <vector>

namespace mmm::config_tool {

/// Returns warnings about what is still on that host, with the command that deletes it. A host that
/// cannot be reached does not stop its removal.
std::vector<std::string> delete_secrets_on(
    const model::NamedNode& removed,
    const model::MmmConfig& config,
    ThisHost& host,
    bool may_use_ssh);

} // namespace mmm::config_tool
