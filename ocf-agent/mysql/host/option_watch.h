// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tells the cluster which settings of the option files wait for a restart of the server.
#pragma once

#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Looks at the times of the files every ten seconds. Only after a start, after a change, and while
/// a setting waits does it start a process, in the background.
void look_at_option_files(const ocf::Call& call, const Settings& settings);

} // namespace mmm::mysql
