// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The relay log of a stopped replica is read before anything may drop it. That takes about a second
// for a million events, and a delayed or lagging replica has many millions. So an action leaves a
// long one to a process in the background.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/writer/host_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <functional>

namespace mmm::mysql {

/// Does the caller's work once more, with a new deadline and a server that knows its relay log.
using AfterReading = std::function<void(const ocf::Call& call, db::Server& server)>;

/// observe_fully() of the local server. Errors: conflict while the relay log is read in the
/// background, where `then` runs afterwards; query_failed if the server cannot be read.
Result<model::HostFacts> observe_with_relay_log(
    const ocf::Call& call, const Settings& settings, db::Server& server, const AfterReading& then);

} // namespace mmm::mysql
