// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/why.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/json.h"
#include "lib/tools/model/control/data_findings.h"
#include "lib/tools/model/control/explanation.h"
#include "lib/tools/model/control/restart_plan.h"
#include "lib/tools/model/control/transfer_findings.h"
#include "lib/tools/model/control/wrapped_text.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace mmm::control {

namespace {

Json why_object(const model::Finding& finding)
{
    return Json::object(
        {{"subject", finding.subject},
         {"cause", finding.cause},
         {"next", Json::text_or_null(finding.next)},
         {"is_problem", finding.is_problem}});
}

/// The next step of a long finding gets its own line, so that a command can be copied in one piece.
std::string why_lines(const model::Finding& finding, std::size_t width)
{
    constexpr std::size_t indent = 4;
    auto text = model::to_text(finding);
    if (width != 0 && text.size() > width && !finding.next.empty()) {
        text =
            cat(finding.subject,
                ": ",
                finding.cause,
                ".\n",
                std::string(indent, ' '),
                "Next: ",
                finding.next);
    }
    return cat(model::wrap_text(text, width, indent), "\n");
}

} // namespace

Reply why(const CommandLine& line, const CommandContext& context, const Limits& limits)
{
    auto& cluster = context.cluster;
    const auto look = look_at_cluster(cluster, line.cluster, limits);
    if (!look) {
        return blind_reply(look.error());
    }
    const auto& arguments = line.command->arguments;
    const auto host = arguments.empty() ? std::string{} : arguments.front();
    if (!host.empty() && look->roles.find_host(host) == nullptr) {
        return Reply{cat("ERROR: Unknown host name '", host, "'!")};
    }
    const auto transfers = model::explain_transfers(look->cluster.status);
    auto findings = model::explain(look->cluster, look->roles, host, local_time_and_zone);
    // Of a host in a transfer that says all there is to say.
    std::erase_if(findings, [&](const model::Finding& finding) {
        return std::ranges::count(transfers, finding.subject, &model::Finding::subject) > 0;
    });
    std::ranges::copy_if(transfers, std::back_inserter(findings), [&](const auto& transfer) {
        return host.empty() || transfer.subject == host;
    });
    std::ranges::copy_if(
        model::explain_restarts(look->cluster, look->roles),
        std::back_inserter(findings),
        [&](const auto& finding) { return host.empty() || finding.subject == host; });
    std::ranges::copy_if(
        model::explain_data(look->roles, cluster.wall_clock_ms() / 1000),
        std::back_inserter(findings),
        [&](const auto& finding) { return host.empty() || finding.subject == host; });
    findings = model::problems_first(findings, look->cluster.configuration);
    if (line.command->json) {
        return Reply{Json::object({{"findings", Json::array(findings, why_object)}}).spaced()};
    }
    std::string text;
    for (const auto& finding : findings) {
        text += why_lines(finding, context.width);
    }
    return Reply{std::move(text)};
}

} // namespace mmm::control
