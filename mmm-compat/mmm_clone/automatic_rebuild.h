// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_clone --auto, which the agent of a broken host starts (rebuild=auto).
#pragma once

#include "lib/base/result.h"
#include "mmm-compat/mmm_clone/clone_cluster.h"
#include "mmm-compat/mmm_clone/clone_command_line.h"

namespace mmm::clone {

/// Waits until the rebuild is safe, and runs it. Meanwhile the cluster is told what stands in the
/// way. Returns when the host has no defect any more. Errors: the cluster cannot be read.
Result<> rebuild_when_safe(const CloneCommand& command, CloneCluster& cluster);

} // namespace mmm::clone
