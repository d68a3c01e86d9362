// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Promotions of a host that has to apply more than an action has time for. To fail would make
// the cluster restart the server, and the statement that takes so long would begin anew. So the
// promotion succeeds without opening anything, and the host's score says that it is not to be
// promoted yet: the cluster demotes it, without a stop, and promotes whoever is better, or this
// host when it is through.
#pragma once

#include "lib/db/server.h"
#include "lib/model/host/host_progress.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>

namespace mmm::mysql {

/// Waits a while for an applier that has something to do, by these facts. What it is still busy
/// with then, or nothing.
Result<std::optional<model::HostProgress>>
outlast_applier(const ocf::Call& call, db::Server& server, const model::ServerFacts& facts);

/// Tells the cluster that this host is not to be promoted yet, and why. A failure when the cluster
/// does not take that in: then it would hold the host for the writer.
ocf::Outcome put_off_promotion(
    const ocf::Call& call, const Settings& settings, const model::HostProgress& progress);

} // namespace mmm::mysql
