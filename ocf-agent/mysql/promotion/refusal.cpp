// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/promotion/refusal.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "ocf-agent/mysql/memory/events.h"
#include "ocf-agent/mysql/promotion/promotion.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

/// The lists of nodes that Pacemaker gives a promotion, and no monitor. A host tells the version of
/// its server for as long as that runs.
Result<ocf::Call> with_lists_of_nodes(ocf::Call call)
{
    const cluster::PacemakerTools tools;
    const auto deadline = call.deadline.within(tool_budget);
    const auto nodes = tools.read_nodes(deadline);
    RETURN_IF_ERROR(nodes);
    const auto running = tools.read_attribute_of_all(
        model::attribute_name("version", call.environment.resource), deadline);
    RETURN_IF_ERROR(running);
    auto& lists = call.environment.lists;
    for (const auto& node : *nodes) {
        lists.all.push_back(node.name);
        if (const auto version = running->find(node.name);
            node.is_member && version != running->end() && !version->second.empty()) {
            lists.active.push_back(node.name);
        }
    }
    return call;
}

} // namespace

bool outlasts_refusal(
    const ocf::Call& call, const model::PromotionInputs& inputs, const model::Refusal& refusal)
{
    const auto& lists = call.environment.lists;
    const auto& last = inputs.rules.record;
    if (refusal.quarantine || !call.environment.promotable ||
        (last && model::is_outside(last->writer))) {
        return false;
    }
    return std::ranges::none_of(inputs.peers, [&](const model::HostFacts& peer) {
        return last && peer.name == last->writer && peer.facts &&
               contains(lists.demote, peer.name) && !contains(lists.stop, peer.name);
    });
}

void reconsider_refusal(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    const auto& state = read_agent_state(settings.resource);
    const auto before = state.refusal;
    if (before.empty()) {
        return;
    }
    std::string reason;
    if (state.role.writer.empty()) {
        const auto trial = with_lists_of_nodes(call);
        const auto choice = trial ? decide_on_trial(*trial, settings, server) : trial.error();
        if (!choice) {
            log::warning(
                cat("could not check whether the promotion is still refused: ",
                    choice.error().message,
                    "; the agent checks again later"));
            return;
        }
        const auto* refusal = std::get_if<model::Refusal>(&choice->decision);
        // Only a promotion puts the host into quarantine.
        reason = refusal == nullptr || refusal->quarantine ? "" : refusal->reason;
    }
    if (reason.empty()) {
        log::notice(cat("the promotion of ", call.environment.node, " is not refused any more"));
    } else if (reason != before) {
        log::error(cat("could not promote: ", reason));
        note_event(
            settings.resource, {0, call.environment.node, cat("could not promote: ", reason)});
    }
    update_agent_state(settings.resource, [&](AgentState& now) { now.refusal = reason; });
}

} // namespace mmm::mysql
