// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Has the cluster transfer the data, and tells how it goes. The hosts do the work, and end it in
// good order whatever becomes of the command.
#pragma once

#include "mmm-compat/mmm_clone/clone_cluster.h"
#include "mmm-compat/mmm_clone/clone_command_line.h"

#include <functional>

namespace mmm::clone {

/// Is asked when the plan is made, while the resource of the look is still in the configuration.
using Approval = std::function<Result<>(const ClonePlan&)>;

/// Returns when the host replicates with the new data, when it is as it was before, or when only it
/// can still say what became of it. Errors: why it has not got the data.
Result<>
run_clone(const CloneCommand& command, CloneCluster& cluster, const Approval& approve = {});

} // namespace mmm::clone
