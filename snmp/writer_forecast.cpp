// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "snmp/writer_forecast.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/replace_file.h"
#include "lib/base/whole_file.h"
#include "lib/tools/adapters/cib_tools.h"
#include "lib/tools/adapters/corosync_tools.h"
#include "lib/tools/adapters/scheduler.h"

#include <array>
#include <utility>

namespace mmm::monitoring {

namespace {

constexpr std::chrono::milliseconds forecast_budget{2000};
/// Rules with dates change the answer without a change of the CIB.
constexpr std::chrono::seconds schedule_lasts{300};

} // namespace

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

model::LossForecast WriterForecast::make(
    const model::ClusterView& view, const model::MmmView& roles, const model::ServersSeen& servers)
{
    const auto deadline = Deadline::after(forecast_budget);
    const auto cib = cluster::CibTools(tools_).read(deadline);
    model::LossSituation now;
    now.cluster = view;
    now.roles = roles;
    now.votes = cib ? cluster::read_votes(tools_, *cib, deadline) : cib.error();
    now.servers = facts_of_hosts(roles, servers);
    const std::vector lost{roles.writer()};
    return model::forecast_loss(
        now,
        lost,
        cib ? schedule(*cib, model::question_of_loss(now, lost), deadline) : cib.error(),
        local_time_and_zone);
}

Result<model::Schedule> WriterForecast::schedule(
    const std::string& cib, const model::LossQuestion& question, Deadline deadline)
{
    // The first tag of a CIB has its version, which each change raises.
    const auto asked =
        cat(cib.substr(0, cib.find('>')),
            " ",
            join(question.failing, ","),
            question.quorate ? " quorate " : " inquorate ",
            wall_clock() / schedule_lasts.count(),
            "\n");
    if (memo_.empty() && !memo_file_.empty()) {
        memo_ = read_whole_file(memo_file_);
    }
    if (!memo_.starts_with(asked)) {
        const auto xml = cluster::simulate_loss(tools_, cib, question, deadline);
        RETURN_IF_ERROR(xml);
        memo_ = asked + *xml;
        if (!memo_file_.empty()) { // without the file the next run only takes longer
            static_cast<void>(
                replace_file(memo_file_, memo_, readable_by_all, Lasting::until_reboot));
        }
    }
    return cluster::parse_schedule(std::string_view(memo_).substr(asked.size()));
}

} // namespace mmm::monitoring
