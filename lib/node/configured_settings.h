// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads a database's parameters from the cluster configuration, for programs other than the agent.
#pragma once

#include "lib/model/cluster/cluster_view.h"
#include "lib/node/settings.h"

namespace mmm::mysql {

/// Returns the settings as the cluster would pass them to the agent, defaults included.
Settings configured_settings(const model::ResourceDefinition& database);

} // namespace mmm::mysql
