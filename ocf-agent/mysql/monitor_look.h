// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a monitor does with a running server.
#pragma once

#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/mysql/server/server_work.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Checks the server, maintains this host's replication and report, and returns the monitor's
/// outcome.
ocf::Outcome
look_inside(const ocf::Call& call, const Settings& settings, db::Server& server, BusyWatch& busy);

/// The outcome when the process is alive but the agent cannot query it. Too many connections or a
/// wrong password is no failure: removing the writer would only cause an outage. Silence is a
/// failure, unless the server is only busy.
ocf::Outcome unreadable(const ocf::Call& call, const Settings& settings, const Error& error);

} // namespace mmm::mysql
