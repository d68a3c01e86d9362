// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Existing connections are not affected by an expired password, a new firewall rule or an old
// certificate. So each host tests the new connections that a failover would need.
#pragma once

#include "lib/model/server/server_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// For a monitor. Twice a minute, in the background, logs in to the masters with the agent's and
/// the replication account; a master also logs in to the slaves. Also reads when this host's
/// passwords and certificates expire. The findings are published with the host's next evaluation,
/// and change no host's state.
void try_logins(const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts);

} // namespace mmm::mysql
