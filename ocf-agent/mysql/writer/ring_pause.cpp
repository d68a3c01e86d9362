// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/writer/ring_pause.h"

#include "lib/base/log.h"
#include "lib/node/agent_state.h"
#include "lib/node/observe.h"
#include "lib/node/replica_stop.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

/// The start of the other server waits for this.
constexpr std::chrono::milliseconds pause_limit{3000};

bool receives_from_one_that_starts(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts)
{
    return facts.family == model::ServerFamily::mysql && facts.uses_gtid && !facts.read_only &&
           facts.link && facts.link->receiver != model::Receiver::stopped &&
           std::ranges::any_of(call.environment.lists.start, [&](const std::string& host) {
               const auto address = host_address(settings, host);
               return address && *address == facts.link->source_host;
           });
}

} // namespace

void pause_ring(const ocf::Call& call)
{
    const auto settings = settings_of(call.parameters);
    const auto& lists = call.environment.lists;
    const bool master_starts = std::ranges::any_of(
        lists.start, [&](const std::string& host) { return settings.is_master(host); });
    if (!master_starts ||
        read_agent_state(call.environment.resource).role.writer != call.environment.node) {
        return;
    }
    const auto deadline = call.deadline.within(pause_limit);
    const auto lock = lock_replication(call.environment.resource, deadline);
    auto server = connect_local(settings, deadline);
    const auto facts =
        server ? (*server)->read_facts() : Result<model::ServerFacts>(std::move(server).error());
    if (!lock || !facts || !receives_from_one_that_starts(call, settings, *facts)) {
        return;
    }
    if (auto stopped = stop_replica(**server, Threads::receiver); !stopped) {
        log::warning(stopped.error().message);
    }
}

} // namespace mmm::mysql
