// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/why.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/json.h"
#include "lib/tools/model/control/wrapped_text.h"
#include "lib/tools/model/monitoring/recent_failover.h"
#include "mmm-compat/mmm_control/status.h"

#include <algorithm>

namespace mmm::control {

namespace {

/// The next step of a long finding gets its own line, so that a command can be copied in one piece.
std::string why_lines(const model::Finding& finding, std::size_t width)
{
    constexpr std::size_t indent = 4;
    // These notes are whole sentences about the writer, so a label would only repeat the word.
    const bool is_sentence = finding.weight == model::Weight::note &&
                             (finding.code == "writer_trouble" || finding.code == "failover");
    auto text = is_sentence ? cat(finding.cause, ".") : model::to_text(finding);
    if (width != 0 && text.size() > width && !finding.next.empty()) {
        text =
            cat(finding.subject,
                ": ",
                finding.cause,
                ".\n",
                std::string(indent, ' '),
                "Next: ",
                finding.next.text());
    }
    return cat(
        model::wrap_text(finding.root == finding.id ? text : "  " + text, width, indent), "\n");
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
        return Refused{cat("ERROR: Unknown host name '", host, "'!")};
    }
    const auto snapshot = snapshot_of(look, context, limits);
    const auto findings = snapshot.assessment.about(host);
    Reply reply;
    reply.is_bad_news = std::ranges::any_of(findings, &model::Finding::is_problem);
    if (line.command->json) {
        reply.output =
            Json::object({{"findings", Json::array(findings, model::finding_json)}}).spaced();
        return reply;
    }
    if (const auto last = model::recent_failover(snapshot.moves, snapshot.taken_at);
        !last.empty()) {
        reply.output = cat(model::wrap_text(printable(last), context.width, 2), "\n");
    }
    for (const auto& finding : findings) {
        reply.output += why_lines(finding, context.width);
    }
    return reply;
}

} // namespace mmm::control
