// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/report.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/foreign_text.h"
#include "lib/base/in_parallel.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/stored/stored_state.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/insist.h"

#include <algorithm>
#include <chrono>
#include <vector>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

constexpr std::int64_t refresh_after = 900;
constexpr std::string_view score_key = "score";

/// Every change makes the scheduler run and may break into a transition under way. None of these
/// values is a matter of safety: promotion asks the servers. So they wait until a failover is
/// through, and come together.
constexpr milliseconds dampening{1000};

/// What another process wants meanwhile is written too; no more often, so that it ends.
constexpr int most_rounds = 3;

/// A value that differs from what was written last.
struct Change {
    std::string name;
    std::string value; ///< empty: delete
    Result<> written;
};

Result<> write_value(const ocf::Call& call, const std::string& name, const std::string& value)
{
    const cluster::PacemakerTools tools;
    const auto deadline = call.deadline.within(tool_budget);
    const auto& environment = call.environment;
    if (name != score_key) {
        return value.empty()
                   ? tools.delete_node_attribute(name, deadline, environment.node)
                   : tools.set_node_attribute(name, value, deadline, environment.node, dampening);
    }
    if (value.empty()) {
        return tools.delete_promotion_score(environment.resource, deadline, environment.node);
    }
    return tools.set_promotion_score(
        environment.resource,
        parse_number<int>(value).value_or(model::score::never),
        deadline,
        environment.node,
        dampening);
}

bool is_stale(const AgentState& state)
{
    const auto age = wall_clock() - state.published_at;
    return age > refresh_after || age < 0; // the clock was set back
}

/// What was never written may be there from before the server was started, so it is deleted once.
std::vector<Change> changes_of(const AgentState& state)
{
    std::vector<Change> changes;
    const bool stale = is_stale(state);
    if (!stale && state.wanted == state.published) {
        return changes;
    }
    for (const auto& [name, value] : state.wanted) {
        const auto written = state.published.find(name);
        const bool known = written != state.published.end();
        const bool differs = known && written->second != value;
        if (differs || !known || (stale && !value.empty())) {
            changes.push_back({name, value, {}});
        }
    }
    return changes;
}

/// All at once: each call takes some 7 ms, most of it for loading the tool. False when a value
/// could not be written.
bool write_changes(const ocf::Call& call, std::vector<Change>& changes)
{
    for_each_in_parallel(changes, [&call](Change& change) {
        change.written = write_value(call, change.name, change.value);
    });
    bool all_written = true;
    update_agent_state(call.environment.resource, [&](AgentState& state) {
        if (is_stale(state)) {
            state.published.clear();
            state.published_at = wall_clock();
        }
        for (const auto& change : changes) {
            if (change.written) {
                state.published[change.name] = change.value;
            }
        }
    });
    // Behind a stop Pacemaker may end on this host, too: then the cluster forgets these values.
    const bool may_be_gone = call.environment.action == "stop";
    for (const auto& change : changes) {
        if (change.written) {
            continue;
        }
        all_written = false;
        if (!may_be_gone || change.written.error().code != Errc::unreachable) {
            log::warning(cat("could not report to the cluster: ", change.written.error().message));
        }
    }
    return all_written;
}

/// Resolved once only: a name service that is down must not hold up a look. Gives the state as it
/// is then.
const AgentState& with_address(const ocf::Call& call, const Settings& settings)
{
    const auto& resource = call.environment.resource;
    const auto name = model::attribute_name("address", resource);
    const auto& state = read_agent_state(resource);
    if (state.wanted.contains(name)) {
        return state;
    }
    if (const auto address = host_address(settings, call.environment.node)) {
        update_agent_state(resource, [&](AgentState& current) { current.wanted[name] = *address; });
    }
    return read_agent_state(resource);
}

/// False when the cluster, or another process that publishes, was too slow.
bool publish_in_time(const ocf::Call& call, const Settings& settings)
{
    const auto& resource = call.environment.resource;
    if (changes_of(with_address(call, settings)).empty()) {
        return true;
    }
    const auto lock = lock_publication(resource, call.deadline.within(tool_budget));
    if (!lock) {
        return false;
    }
    for (int round = 0; round < most_rounds; ++round) {
        auto changes = changes_of(read_agent_state(resource));
        if (changes.empty() || !write_changes(call, changes)) {
            return std::ranges::none_of(changes, [](const Change& change) {
                return !change.written && change.written.error().code == Errc::timeout;
            });
        }
    }
    return true;
}

bool has_withdrawn_score(const AgentState& state)
{
    const auto score = state.wanted.find(std::string(score_key));
    return score != state.wanted.end() && parse_number<int>(score->second) == model::score::never;
}

/// Without dampening. A withdrawn score stays so, because only a look at the server may replace it.
Result<> write_score_at_once(const ocf::Call& call, int score)
{
    const auto& environment = call.environment;
    const std::string key(score_key);
    // Noted first: whoever publishes meanwhile writes the same, and after an interruption again.
    update_agent_state(environment.resource, [&](AgentState& state) {
        score = has_withdrawn_score(state) ? model::score::never : score;
        state.wanted[key] = std::to_string(score);
        state.published.erase(key);
    });
    auto written = cluster::PacemakerTools().set_promotion_score(
        environment.resource,
        score,
        call.deadline.within(tool_budget),
        environment.node,
        milliseconds{0});
    if (written) {
        update_agent_state(environment.resource, [&](AgentState& state) {
            state.published[key] = std::to_string(score);
        });
    }
    return written;
}

} // namespace

void want_host_state(
    const ocf::Call& call, const model::HostJudgement& judgement, AgentState& state)
{
    const model::ReportAttributes names(call.environment.resource);
    state.wanted[names.state] = model::to_text(judgement.state());
    state.wanted[names.since] = std::to_string(judgement.memory.since);
    state.wanted[names.reason] = printable(judgement.reason.text);
    state.wanted[model::attribute_name("why", call.environment.resource)] = judgement.reason.code();
    state.wanted[names.checks] = model::encode_checks(judgement.memory.checks.results);
}

void want(const ocf::Call& call, const model::HostJudgement& judgement, AgentState& state)
{
    want_host_state(call, judgement, state);
    want_if_any(
        model::attribute_name("source", call.environment.resource),
        model::is_outside(state.role.writer) ? state.role.writer : "",
        state);
    if (call.environment.promotable) {
        state.wanted[std::string(score_key)] =
            judgement.score ? std::to_string(*judgement.score) : std::string();
    }
}

void publish(const ocf::Call& call, const Settings& settings)
{
    static_cast<void>(publish_in_time(call, settings));
}

void publish_last_report(const ocf::Call& call, const Settings& settings)
{
    constexpr int most_tries = 20;
    for (int tries = 1;
         !publish_in_time(call, settings) && tries < most_tries && !call.deadline.passed();
         ++tries) {
        log::info("the cluster did not accept the host's last status report in time: trying again");
    }
}

Result<> publish_for_sure(
    const ocf::Call& call,
    const Settings& settings,
    const std::string& name,
    const std::string& value)
{
    constexpr int most_tries = 5;
    const auto& resource = call.environment.resource;
    auto wanted =
        change_agent_state(resource, [&](AgentState& state) { state.wanted[name] = value; });
    for (int tries = 0; wanted && tries < most_tries; ++tries) {
        publish(call, settings);
        const auto& published = read_agent_state(resource).published;
        if (const auto told = published.find(name);
            told != published.end() && told->second == value) {
            return {};
        }
    }
    RETURN_IF_ERROR(wanted);
    return Error{Errc::tool_failed, cat("could not set the node attribute ", name)};
}

void want_if_any(const std::string& name, const std::string& value, AgentState& state)
{
    if (!value.empty() || state.wanted.contains(name)) {
        state.wanted[name] = value;
    }
}

void want_doubts(
    const std::string& resource,
    const std::string& name,
    const std::vector<model::Doubt>& doubts,
    AgentState& state)
{
    const auto before = state.doubts_of(name);
    for (const auto& doubt : doubts) {
        if (!std::ranges::contains(before, doubt)) {
            const bool is_information = doubt.trouble == model::Trouble::remark ||
                                        doubt.trouble == model::Trouble::job ||
                                        doubt.trouble == model::Trouble::applier_blocked;
            (is_information ? log::info : log::warning)(doubt.text());
        }
    }
    state.doubts[name] = model::encode_doubts(doubts);
    std::erase_if(state.doubts, [](const auto& each) { return each.second.empty(); });
    std::vector<std::string> lists;
    for (const auto& each : state.doubts) {
        lists.push_back(each.second);
    }
    want_if_any(model::attribute_name("doubts", resource), join(lists, ";"), state);
}

bool keep_doubts(
    const std::string& resource, const std::string& name, const std::vector<model::Doubt>& doubts)
{
    const bool are_new = read_agent_state(resource).doubts_of(name) != doubts;
    if (are_new) {
        update_agent_state(
            resource, [&](AgentState& state) { want_doubts(resource, name, doubts, state); });
    }
    return are_new;
}

void publish_score(const ocf::Call& call)
{
    const auto& resource = call.environment.resource;
    const auto lock = lock_publication(resource, call.deadline.within(tool_budget));
    auto changes = changes_of(read_agent_state(resource));
    std::erase_if(changes, [](const Change& change) { return change.name != score_key; });
    if (lock && !changes.empty()) {
        static_cast<void>(write_changes(call, changes));
    }
}

Result<> withdraw_from_readers(const ocf::Call& call)
{
    const auto& resource = call.environment.resource;
    const auto lock = lock_publication(resource, call.deadline.within(tool_budget));
    RETURN_IF_ERROR(lock);
    const auto name = model::ReportAttributes(resource).state;
    const std::string offline(model::to_text(model::HostState::hard_offline));
    bool is_offline = false;
    update_agent_state(resource, [&](AgentState& state) {
        is_offline = state.host.state == model::HostState::hard_offline;
        if (is_offline) {
            state.wanted[name] = offline;
            state.published.erase(name); // the next report is written whatever becomes of this one
        }
    });
    return is_offline ? cluster::PacemakerTools().set_node_attribute(
                            name,
                            offline,
                            call.deadline.within(tool_budget),
                            call.environment.node,
                            milliseconds{0})
                      : Result<>();
}

Result<> withdraw_score(const ocf::Call& call)
{
    return write_score_at_once(call, model::score::never);
}

Result<> claim_writers_score(const ocf::Call& call)
{
    const auto is_withdrawn = [&] {
        return has_withdrawn_score(read_agent_state(call.environment.resource));
    };
    if (is_withdrawn()) {
        return {};
    }
    const auto claimed =
        insist(call.deadline, [&] { return write_score_at_once(call, model::score::writer); });
    // If the server has died meanwhile, the withdrawal may have reached the cluster first.
    return is_withdrawn() ? withdraw_score(call) : claimed;
}

} // namespace mmm::mysql
