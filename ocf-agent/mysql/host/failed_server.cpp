// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/failed_server.h"

#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/node/agent_state.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/server/server_process.h"

namespace mmm::mysql {

namespace {

/// The cluster begins to move the role within 200 ms, if it does that at all.
constexpr std::chrono::milliseconds time_to_begin{1500};
constexpr std::chrono::milliseconds look_interval{20};

bool is_writer(const ocf::Call& call)
{
    return read_agent_state(call.environment.resource).role.writer == call.environment.node;
}

/// The failure has expired (failure-timeout) before a slow scheduler saw it, and the next one would
/// too. A failure that is still counted is left alone: on-fail=block may keep the server down.
bool was_overlooked(const ocf::Call& call, const Settings& settings)
{
    return !is_writer(call) && !find_server(settings) &&
           cluster::PacemakerTools()
               .read_node_attribute(
                   cat("fail-count-", settings.resource, "#asyncmon_0"),
                   call.environment.node,
                   call.deadline)
               .value_or("unknown")
               .empty();
}

/// True when the cluster has demoted this host.
bool give_up_role(const ocf::Call& call)
{
    if (auto told = withdraw_score(call); !told) {
        log::warning(told.error().message);
        return false;
    }
    return wait_for(
        call.deadline.within(time_to_begin), look_interval, [&] { return !is_writer(call); });
}

} // namespace

Result<>
tell_failure(const ocf::Call& call, const Settings& settings, Urgency urgency, FirstStep first)
{
    if (urgency == Urgency::when_idle && !is_cluster_idle(call.deadline).value_or(true)) {
        return {};
    }
    if (urgency == Urgency::when_idle && was_overlooked(call, settings)) {
        log::warning("the cluster has overlooked that the server is gone: asking it to look again");
        return cluster::PacemakerTools().refresh_resource(
            {.resource = settings.resource, .node = call.environment.node}, call.deadline);
    }
    if (first == FirstStep::move_role && is_writer(call) && settings.masters.size() > 1 &&
        give_up_role(call)) {
        return {};
    }
    return cluster::PacemakerTools().report_failure(
        call.environment.resource, call.environment.node, call.deadline);
}

} // namespace mmm::mysql
