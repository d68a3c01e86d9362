// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/checks/check_runner.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/node/agent_state.h"
#include "ocf-agent/mysql/host/report.h"

#include <algorithm>
#include <utility>

namespace mmm::mysql {

namespace {

/// Stands in AgentState::overdue until the daemon has run a check.
constexpr const char* all_checks = "all";

std::int64_t time_of_check(const auto& times, std::string_view name)
{
    const auto found = times.find(name);
    return found == times.end() ? 0 : found->second;
}

} // namespace

CheckRunner::CheckRunner(const Settings& settings, std::vector<Check> checks)
    : settings_(settings)
    , checks_(std::move(checks))
{
    for (const auto& check : checks_) {
        const auto doubts = read_agent_state(settings.resource).doubts_of(check.rule.name);
        progress_[check.rule.name] = {doubts, doubts, uptime_ms() + check.rule.first_pause.count()};
    }
}

std::chrono::milliseconds CheckRunner::run(ocf::Call call, std::chrono::milliseconds usual)
{
    constexpr std::chrono::seconds publishing_budget{30};
    const auto& resource = settings_.resource;
    const auto& node = call.environment.node;
    for (const auto& [rule, work] : checks_) {
        const std::string name(rule.name);
        auto& progress = progress_[rule.name];
        if (!rule.is_for(
                settings_.is_master(node), read_agent_state(resource).role.writer == node)) {
            progress = {.due_ms = uptime_ms() + rule.first_pause.count()};
        } else if (uptime_ms() >= progress.due_ms) {
            call.deadline = Deadline::after(rule.budget);
            const auto result = work(call);
            progress = model::after_check(rule, std::move(progress), result, uptime_ms());
        }
        usual = progress.is_unsettled ? std::min(usual, rule.unsettled_interval) : usual;
        const auto stored = time_of_check(read_agent_state(resource).overdue, name);
        if (const auto overdue = model::overdue_time(rule, progress.due_ms, stored);
            overdue != stored) {
            update_agent_state(resource, [&](AgentState& state) {
                state.overdue.erase(all_checks);
                state.overdue[name] = overdue;
            });
        }
        if (keep_doubts(resource, name, progress.doubts)) {
            call.deadline = Deadline::after(publishing_budget);
            publish(call, settings_);
        }
    }
    return usual;
}

void run_if_due(const ocf::Call& call, const Check& check, bool is_urgent)
{
    const auto& resource = call.environment.resource;
    const std::string name(check.rule.name);
    if (!is_urgent && uptime_ms() < time_of_check(read_agent_state(resource).due, name)) {
        return;
    }
    const auto doubts = read_agent_state(resource).doubts_of(name);
    const auto result =
        check.run({call.environment, call.parameters, call.deadline.within(check.rule.budget)});
    // It cannot remember a failure, so the first one counts.
    const auto now = model::after_check(check.rule, {doubts, doubts, 0, true}, result, uptime_ms());
    update_agent_state(resource, [&](AgentState& state) {
        state.due[name] = now.due_ms;
        want_doubts(resource, name, now.doubts, state);
    });
}

model::Checked find_overdue_checks(const std::string& resource)
{
    constexpr std::int64_t time_to_begin_ms = 120000;
    if (read_agent_state(resource).overdue.empty()) {
        update_agent_state(resource, [](AgentState& state) {
            state.overdue[all_checks] = uptime_ms() + time_to_begin_ms;
        });
    }
    std::vector<std::string> late;
    for (const auto& [name, overdue_ms] : read_agent_state(resource).overdue) {
        if (uptime_ms() > overdue_ms) {
            late.push_back(name);
        }
    }
    if (late.empty()) {
        return {};
    }
    return {
        {{model::Trouble::unchecked,
          cat("not checked: mmm_mond is late with these checks: ", join(late, ", ")),
          "see whether its processes hang (ps -C mmm_mond,mmm-client-view,mmm-tries -o "
          "stat,wchan,comm)"}}};
}

} // namespace mmm::mysql
