// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reports to the cluster which settings in the option files wait for a restart of the server.
#pragma once

#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Checks the files' timestamps every ten seconds. Starts a background process only after a server
/// start, after a change, and while a setting is pending.
void look_at_option_files(const ocf::Call& call, const Settings& settings);

} // namespace mmm::mysql
