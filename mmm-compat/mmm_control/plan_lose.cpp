// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/plan_lose.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/text.h"
#include "mmm-compat/mmm_control/rehearsal.h"
#include "mmm-compat/mmm_control/rehearsal_replies.h"

#include <algorithm>

namespace mmm::control {

model::LossForecast forecast_of(
    Rehearsal& rehearsal,
    const model::LossSituation& now,
    const std::vector<std::string>& lost,
    const Limits& limits)
{
    const auto schedule =
        rehearsal.schedule(model::question_of_loss(now, lost), Deadline::after(limits.read));
    return model::forecast_loss(now, lost, schedule, local_time_and_zone);
}

Reply plan_lose(const CommandLine& line, const CommandContext& context, const Limits& limits)
{
    const auto look = look_at_cluster(context.cluster, line.cluster, limits);
    if (!look) {
        return blind_reply(look.error());
    }
    if (const auto source = look->roles.standby_of(); !source.empty()) {
        return Refused{
            cat("ERROR: The cluster is a standby of ",
                source,
                ", and has no writer to lose. See: mmm_site promote --dry-run")};
    }
    const auto nodes = model::nodes_to_lose(look->cluster, look->roles);
    const auto& named = line.command->arguments;
    for (const auto& name : named) {
        if (!contains(nodes, name)) {
            return Refused{cat("ERROR: Unknown host name '", name, "'!")};
        }
    }
    auto& rehearsal = *context.rehearsal;
    const auto now = rehearsal.observe(look->cluster, look->roles, Deadline::after(limits.read));
    std::vector<model::LossForecast> forecasts;
    if (named.empty()) {
        for (const auto& node : nodes) {
            forecasts.push_back(forecast_of(rehearsal, now, {node}, limits));
        }
    } else {
        forecasts.push_back(forecast_of(rehearsal, now, named, limits));
    }
    Reply reply{line.command->json ? forecasts_json(forecasts) : forecasts_reply(forecasts)};
    reply.is_bad_news = std::ranges::any_of(
        forecasts, [](const auto& each) { return each.outcome != model::Outcome::survives; });
    return reply;
}

} // namespace mmm::control
