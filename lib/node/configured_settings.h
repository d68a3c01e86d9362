// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// For programs beside the agent: a database's parameters out of the cluster's configuration.
#pragma once

#include "lib/model/cluster/cluster_view.h"
#include "lib/node/settings.h"

namespace mmm::mysql {

/// As the cluster would hand them to the agent, defaults included.
Settings configured_settings(const model::ResourceDefinition& database);

} // namespace mmm::mysql
