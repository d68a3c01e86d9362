// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Fills the next writer's buffer pool with the pages that the writer uses, while clients go on
// writing.
#pragma once

#include "mmm-compat/mmm_control/commands.h"

#include <string>

namespace mmm::control {

/// Waits for limits.warm at most, or until a signal. A failure is told, and is no reason not to
/// move. True if time has passed, so that the caller must look at the cluster again.
bool warm_next_writer(
    const CommandContext& context,
    const Limits& limits,
    const model::MmmView& roles,
    const std::string& host);

} // namespace mmm::control
