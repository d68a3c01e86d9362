// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/promotion/put_off.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/host/promotion_score.h"
#include "lib/node/agent_state.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/memory/events.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/steps/client_locks.h"
#include "ocf-agent/mysql/steps/worker_care.h"

#include <algorithm>
#include <chrono>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

/// The cluster does nothing else meanwhile; the old writer may be back and open by then.
constexpr milliseconds patience_with_applier{10000};
constexpr milliseconds patience_with_locks{300};
constexpr milliseconds until_next_report{500};
constexpr std::chrono::milliseconds score_interval{50};

Result<bool> applied_by(
    const ocf::Call& call, db::Server& server, const model::HostProgress& work, Deadline deadline)
{
    return work.goal_place.known()
               ? server.wait_until_place_applied(work.goal_place, deadline)
               : wait_for_workers(call.environment.resource, server, work.goal, deadline);
}

Result<bool> wait_for_applier(
    const ocf::Call& call, db::Server& server, const model::HostProgress& work, Deadline deadline)
{
    auto applied = applied_by(call, server, work, deadline.within(patience_with_locks));
    if (!applied || *applied) {
        return applied;
    }
    end_locks_of_clients(call, server);
    return applied_by(call, server, work, deadline);
}

/// Until then it would take the promotion for one that succeeded.
bool cluster_knows_score(const ocf::Call& call, const Settings& settings, int score)
{
    const cluster::PacemakerTools tools;
    const auto& environment = call.environment;
    const auto deadline = call.deadline.within(score_budget);
    for (auto patience = Deadline::after(until_next_report); !deadline.passed();) {
        if (patience.passed()) { // a report that the cluster has not taken is written again
            judge_at_once(call, settings);
            patience = Deadline::after(until_next_report);
        }
        const auto known = tools.read_transient_attribute(
            cat("master-", environment.resource), environment.node, deadline);
        if (known && parse_number<int>(*known) == score) {
            return true;
        }
        pause_for(score_interval);
    }
    return false;
}

} // namespace

Result<std::optional<model::HostProgress>>
outlast_applier(const ocf::Call& call, db::Server& server, const model::ServerFacts& facts)
{
    const auto work = model::find_unapplied(facts, wall_clock());
    if (!work) {
        return std::optional<model::HostProgress>();
    }
    const auto patience = std::min(patience_with_applier, call.environment.timeout / 3);
    const auto applied = wait_for_applier(call, server, *work, call.deadline.within(patience));
    if (!applied || *applied) {
        RETURN_IF_ERROR(applied);
        return Result<std::optional<model::HostProgress>>();
    }
    const auto now = server.read_facts();
    RETURN_IF_ERROR(now);
    return model::progress_of(*work, *now, wall_clock());
}

ocf::Outcome put_off_promotion(const ocf::Call& call, const Settings& settings, const PutOff& why)
{
    const auto& node = call.environment.node;
    const auto* progress = std::get_if<model::HostProgress>(&why);
    update_agent_state(call.environment.resource, [&](AgentState& state) {
        if (progress != nullptr) {
            state.progress = *progress;
        } else {
            state.refusal = std::get<std::string>(why);
        }
        state.role.is_closed();
    });
    if (progress != nullptr) {
        log::notice(
            cat("the promotion of ", node, " is postponed, it ", model::describe(*progress)));
    } else {
        log::error(cat("could not promote: ", std::get<std::string>(why)));
        note_event(
            settings.resource, {0, node, cat("could not promote: ", std::get<std::string>(why))});
    }
    auto judged = look_and_judge(call, settings, {});
    if (judged && cluster_knows_score(call, settings, model::score::never)) {
        return ocf::Outcome::success();
    }
    if (progress == nullptr) {
        return ocf::Outcome::failure(
            ocf::ExitCode::generic, cat("could not promote: ", std::get<std::string>(why)));
    }
    if (!judged) {
        return ocf::Outcome::failure(
            std::move(judged).error().during("could not postpone the promotion"));
    }
    return ocf::Outcome::failure(
        ocf::ExitCode::generic,
        cat("could not postpone the promotion: could not report to the cluster that ",
            node,
            " ",
            model::describe(*progress)));
}

} // namespace mmm::mysql
