// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/report_check.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/process_facts.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <chrono>
#include <string>
#include <string_view>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

constexpr std::int64_t interval_ms = 60000;

/// How long a cluster whose daemons were started anew may take to forget, and how often it is asked
/// then.
constexpr std::int64_t unsettled_ms = 20000;
constexpr std::int64_t unsettled_interval_ms = 2000;

/// After a move the scores of both hosts are on their way; what the attribute daemon still knows
/// from before would bring the writer back.
constexpr std::int64_t move_ms = 5000;

bool is_moving(const AgentState& state)
{
    const auto age = wall_clock_ms() - state.noticed_at_ms;
    return age >= 0 && age < move_ms;
}

/// The daemons of Pacemaker as pacemakerd, the executor's parent, has them now (proc(5),
/// /proc/PID/task/TID/children). Empty where that cannot be seen; the minute does then.
std::string daemons_of_the_cluster(pid_t caller)
{
    const auto executor = stat_of_process(caller);
    if (executor.name != "pacemaker-execd") {
        return {};
    }
    const auto manager = executor.parent;
    return std::string(
        trim(read_whole_file(cat("/proc/", manager, "/task/", manager, "/children"))));
}

/// Notes what is there now; true when it is time to ask.
bool is_due(ReportCheck& check, const std::string& daemons, std::int64_t now)
{
    if (!daemons.empty() && daemons != check.daemons) {
        check.changed_ms = check.daemons.empty() ? 0 : now;
        check.daemons = daemons;
    }
    if (check.asked_ms == 0) {
        check.asked_ms = now; // the report has just been written for the first time
    }
    const bool settled = check.changed_ms == 0 || now - check.changed_ms > unsettled_ms;
    return now - check.asked_ms >= (settled ? interval_ms : unsettled_interval_ms);
}

/// Where the attribute daemon still knows what the configuration has lost, it takes no value for
/// new.
void have_all_written(const ocf::Call& call, const cluster::PacemakerTools& tools)
{
    log::warning("the cluster has lost this host's node attributes: writing them again");
    if (auto done = tools.refresh_attributes(call.deadline.within(tool_budget)); !done) {
        log::warning(done.error().message);
    }
    update_agent_state(call.environment.resource, [](AgentState& state) {
        state.published_at = 0;
        state.notes.report.clear();
    });
}

std::string reported_state(const AgentState& state, const std::string& name)
{
    const auto found = state.published.find(name);
    return found == state.published.end() ? "" : found->second;
}

/// Returns true if the cluster had forgotten the report.
bool report_if_forgotten(
    const ocf::Call& call, const std::string& name, const std::string& reported)
{
    const cluster::PacemakerTools tools;
    const auto known = tools.read_transient_attribute(
        name, call.environment.node, call.deadline.within(tool_budget));
    const bool is_forgotten = known && *known != reported;
    if (is_forgotten) {
        have_all_written(call, tools);
    }
    return is_forgotten;
}

} // namespace

void check_report(const ocf::Call& call)
{
    const auto& resource = call.environment.resource;
    const auto daemons = daemons_of_the_cluster(call.environment.caller);
    const auto name = model::attribute_name("state", resource);
    const auto& state = read_agent_state(resource);
    const auto reported = reported_state(state, name);
    auto check = state.report_check;
    const bool due = is_due(check, daemons, uptime_ms()) && !reported.empty() && !is_moving(state);
    if (due) {
        check.asked_ms = uptime_ms();
    }
    if (check != state.report_check) {
        update_agent_state(resource, [&](AgentState& current) { current.report_check = check; });
    }
    if (due) {
        report_if_forgotten(call, name, reported);
    }
}

void check_report_of_writer(const ocf::Call& call, const Settings& settings)
{
    const auto name = model::attribute_name("state", call.environment.resource);
    const auto state = read_agent_state(call.environment.resource);
    const auto reported = reported_state(state, name);
    const auto& node = call.environment.node;
    if (reported.empty() || is_moving(state) || !report_if_forgotten(call, name, reported) ||
        state.role.writer != node) {
        return;
    }
    // No monitor runs in maintenance, and at its end Pacemaker demotes a writer without a score.
    auto soon = call;
    soon.deadline = call.deadline.within(tool_budget);
    if (const auto term = TermStore(settings).read_last(soon.deadline);
        term && *term && (*term)->writer == node) {
        log::failure(claim_writers_score(soon));
    }
}

} // namespace mmm::mysql
