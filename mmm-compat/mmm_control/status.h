// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Carries out "status [--json] [--watch [SECONDS]]" and "status --check".
#pragma once

#include "lib/tools/model/findings/finding.h"
#include "lib/tools/model/monitoring/cluster_snapshot.h"
#include "mmm-compat/mmm_control/commands.h"

namespace mmm::control {

/// Changes nothing, and does not wait for a server that hangs. The reply is bad news unless all is
/// well. Its exit status is 1 when Pacemaker cannot be asked.
Reply status(const CommandLine& line, const CommandContext& context, const Limits& limits);

/// What "status" and "why" go by. The servers are asked with the agent's account.
model::Observation
observe_all(const Result<ClusterLook>& look, const CommandContext& context, const Limits& limits);

/// observe_all() with its assessment, and with the moves in this node's history.
model::ClusterSnapshot
snapshot_of(const Result<ClusterLook>& look, const CommandContext& context, const Limits& limits);

} // namespace mmm::control
