// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Checks that clients can reach the local server. The agent itself uses the socket, so it would not
// notice a packet filter, or a server that listens on the loopback address only.
#pragma once

#include "lib/model/host/unreached_server.h"
#include "lib/model/server/server_facts.h"
#include "lib/node/agent_state.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Logs in to the local server over the network, as other hosts do, and asks whether they reach it.
/// Does so at the first check after a start, then three times a minute, and more often while the
/// server is unreachable.
CachedReach ask_reach(
    const ocf::Call& call,
    const Settings& settings,
    const AgentState& state,
    const model::ServerFacts& facts);

/// Reports to the cluster which other masters' servers this host cannot reach. The master that this
/// host replicates from needs no check, unless the caller has news of it.
void look_at_neighbours(
    const ocf::Call& call,
    const Settings& settings,
    const model::ServerFacts& facts,
    bool has_news = false);

/// Those reports of all hosts; empty if the cluster does not answer.
struct Unreached {
    model::ByHost missed;
    model::ByHost states;

    /// The other hosts, if none of them reaches this one.
    [[nodiscard]] std::vector<std::string> of(std::string_view host) const
    {
        return model::agreed_unreached(host, missed, states);
    }
};

Unreached read_unreached(const ocf::Call& call);

} // namespace mmm::mysql
