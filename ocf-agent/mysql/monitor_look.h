// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a monitor does with a server that runs.
#pragma once

#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Looks at the server, tends this host's replication and report, and gives the monitor's outcome.
ocf::Outcome look_inside(const ocf::Call& call, const Settings& settings, db::Server& server);

/// The process lives, but the agent cannot look inside. A full server or a wrong password is no
/// death: taking the writer away would only make it one. Silence is.
ocf::Outcome unreadable(const ocf::Call& call, const Settings& settings, const Error& error);

} // namespace mmm::mysql
