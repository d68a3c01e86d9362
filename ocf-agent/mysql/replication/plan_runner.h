// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Executes a plan of lib/model on the local server.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/writer/plan.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <functional>

namespace mmm::mysql {

/// What a promotion does around the step that opens the server.
struct Opening {
    /// Gets the server's facts right before that step; the server stays closed when this fails.
    std::function<Result<>(const model::ServerFacts&)> before = {};
    /// The server is open, and no step is left that can fail.
    std::function<void()> after = {};
};

/// Carries out a plan on the local server, logging each step. Stops at the first step that fails:
/// every prefix of a plan is a safe state, also when the agent is killed there.
Result<> run_plan(
    const model::Plan& plan,
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const Opening& opening = {});

/// Keeps the site's TLS settings of the link, for the time when the server has forgotten its
/// source. Gives the settings for the next link: those of the parameters, or else the site's.
model::TlsFiles remember_link_tls(const Settings& settings, const model::ServerFacts& facts);

} // namespace mmm::mysql
