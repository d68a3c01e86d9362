// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "snmp/writer_forecast.h"

#include "lib/base/cat.h"
#include "lib/cluster/cib_tools.h"
#include "lib/cluster/corosync_tools.h"
#include "lib/cluster/scheduler.h"

#include <utility>

namespace mmm::monitoring {

namespace {

constexpr std::chrono::milliseconds forecast_budget{2000};
/// Rules with dates, and failures that expire, change the answer without a change of the CIB.
constexpr std::chrono::seconds schedule_lasts{60};

std::vector<model::HostFacts>
facts_of_hosts(const model::MmmView& roles, const model::ServersSeen& servers)
{
    std::vector<model::HostFacts> all;
    for (const auto& host : roles.hosts) {
        if (const auto asked = servers.find(host.name); asked != servers.end()) {
            auto& seen = all.emplace_back();
            seen.name = host.name;
            seen.address = host.address;
            seen.is_master = host.mode == model::HostMode::master;
            // What counts is whether the agent is let in, whatever the monitoring account sees.
            seen.denied = host.kept_out;
            seen.facts = host.kept_out ? std::nullopt : asked->second;
            seen.error = host.kept_out ? host.reason : "asked with the monitoring account";
        }
    }
    return all;
}

} // namespace

model::LossForecast WriterForecast::make(
    const std::string& tools,
    const model::ClusterView& view,
    const model::MmmView& roles,
    const model::ServersSeen& servers)
{
    const auto deadline = Deadline::after(forecast_budget);
    const auto cib = cluster::CibTools(tools).read(deadline);
    model::LossSituation now;
    now.cluster = view;
    now.roles = roles;
    now.votes = cib ? cluster::read_votes(tools, *cib, deadline) : cib.error();
    now.servers = facts_of_hosts(roles, servers);
    const std::vector lost{model::present_writer(roles)};
    return model::forecast_loss(
        now,
        lost,
        cib ? schedule(tools, *cib, model::question_of_loss(now, lost), deadline) : cib.error(),
        [](std::int64_t seconds) { return cat("@", seconds); });
}

Result<model::Schedule> WriterForecast::schedule(
    const std::string& tools,
    const std::string& cib,
    const model::LossQuestion& question,
    Deadline deadline)
{
    const auto now = std::chrono::steady_clock::now();
    if (last_ && last_->cib == cib && last_->question == question && now < last_->until) {
        return last_->schedule;
    }
    auto answer = cluster::schedule_loss(tools, cib, question, deadline);
    if (answer) {
        last_ = Answer{cib, question, now + schedule_lasts, *answer};
    }
    return answer;
}

} // namespace mmm::monitoring
