// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Lets a server write its changed pages while it is still in service, so that its shutdown is
// short.
#pragma once

#include "mmm-compat/mmm_control/commands.h"

#include <string>

namespace mmm::control {

/// Waits while the number of changed pages falls, or until a signal, and then restores the server's
/// settings. A failure is told, and is no reason not to stop the server.
void flush_before_stop(
    const CommandContext& context,
    const Limits& limits,
    const model::MmmView& roles,
    const std::string& host);

} // namespace mmm::control
