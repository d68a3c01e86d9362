// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/writer_plans.h"

#include "lib/base/cat.h"

#include <map>

namespace mmm::model {

Plan leave_open(const HostFacts& self, Durability durability)
{
    Plan plan;
    const auto& semi_sync = self.facts->semi_sync;
    if (semi_sync.available && !semi_sync.source_enabled) {
        plan.steps.emplace_back(RequireAcknowledgement{durability});
    }
    plan.reasons.push_back(cat(self.name, " is already writable"));
    return plan;
}

Plan plan_demotion(const ServerFacts& self, const std::string& candidate)
{
    Plan plan;
    const auto& semi_sync = self.semi_sync;
    const bool stuck = semi_sync.source_enabled && semi_sync.waiting > 0 && semi_sync.replicas == 0;
    const bool is_planned = !candidate.empty() && !stuck;
    if (is_planned) {
        plan.steps = {LetCatchUp{candidate}, EndIdleSessions{}};
    }
    plan.steps.emplace_back(StopEvents{});
    if (is_planned) {
        plan.steps.emplace_back(LetTransactionsFinish{});
    }
    plan.steps.emplace_back(CloseForWrites{});
    plan.steps.emplace_back(EndClientSessions{});
    if (stuck) {
        plan.reasons.push_back(
            cat(semi_sync.waiting, " commits wait for a replica, and none is connected"));
    }
    return plan;
}

std::vector<ClientSession> idle_sessions_to_end(std::vector<ClientSession> sessions)
{
    if (sessions.size() <= few_sessions) {
        return {};
    }
    std::erase_if(sessions, [](const ClientSession& session) {
        // Servers count in whole seconds, so that one second may be next to nothing.
        return !session.idle || session.idle->count() < 2 || session.shares_user;
    });
    return sessions;
}

std::vector<ClientSession>
still_idle(const std::vector<ClientSession>& chosen, std::vector<ClientSession> now)
{
    std::map<std::uint64_t, std::optional<std::chrono::seconds>> idle_before;
    for (const auto& session : chosen) {
        idle_before[session.id] = session.idle;
    }
    std::erase_if(now, [&](const ClientSession& session) {
        const auto before = idle_before.find(session.id);
        return before == idle_before.end() || session.idle < before->second;
    });
    return now;
}

bool acknowledgement_is_as_wanted(
    const SemiSync& semi_sync, Durability durability, std::chrono::milliseconds timeout)
{
    if (!semi_sync.available) {
        return true;
    }
    const bool lossless = durability == Durability::lossless;
    const auto wanted =
        lossless ? acknowledgement_forever_ms : static_cast<std::uint64_t>(timeout.count());
    return semi_sync.source_enabled && (semi_sync.after_sync || semi_sync.only_after_commit) &&
           semi_sync.waits_alone == (lossless || semi_sync.must_wait_alone) &&
           semi_sync.timeout_ms == wanted;
}

InTheWay judge_blocked_closing(const ServerFacts& first, const ServerFacts& second)
{
    const bool wait = second.semi_sync.source_enabled && first.semi_sync.waiting > 0 &&
                      second.semi_sync.waiting > 0;
    const bool get_on = first.semi_sync.acknowledged != second.semi_sync.acknowledged;
    return wait && !get_on ? InTheWay::end_server : InTheWay::end_sessions;
}

} // namespace mmm::model
