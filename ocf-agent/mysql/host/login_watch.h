// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Connections that stand notice no expired password, no new firewall rule and no old certificate.
// So each host makes the new connections that a failover would need.
#pragma once

#include "lib/model/server/server_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// For a monitor. Twice a minute, in the background: logs in to the masters, a master also to the
/// slaves, as the agent and as a replica; and reads when this host's passwords and certificates
/// expire. The findings are published with the next judgement, and change no host's state.
void try_logins(const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts);

} // namespace mmm::mysql
