// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/neighbours.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/net/icmp.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds ping_budget{500};
/// A word about ping_ips holds for so many intervals.
constexpr int ping_holds = 3;
/// Others may have begun to ask a moment later, and their report takes its time.
constexpr std::int64_t others_notice_ms = 5000;
constexpr std::int64_t ask_again_ms = 10000;

using ByNode = std::map<std::string, std::string, std::less<>>;

Result<ByNode> read_reports(const ocf::Call& call, const std::string& attribute)
{
    const cluster::PacemakerTools tools;
    auto found = tools.read_attribute_of_all(attribute, call.deadline.within(hearsay_budget));
    if (found) {
        found->erase(call.environment.node);
    } else {
        log::warning(found.error().message);
    }
    return found;
}

model::Elsewhere look_elsewhere(const ocf::Call& call)
{
    const model::ReportAttributes names(call.environment.resource);
    const auto states = read_reports(call, names.state);
    const auto checks = read_reports(call, names.checks);
    if (!states || !checks) {
        return model::Elsewhere::unknown;
    }
    const bool somebody = std::ranges::any_of(*checks, [&](const auto& report) {
        const auto state = states->find(report.first);
        const auto results = model::parse_checks(report.second);
        const auto ping = results.find("ping");
        return state != states->end() && model::is_judged(model::parse_host_state(state->second)) &&
               ping != results.end() && ping->second.ok;
    });
    return somebody ? model::Elsewhere::somebody : model::Elsewhere::nobody;
}

Result<bool> ask_whether_absent(const ocf::Call& call, const std::string& writer)
{
    const cluster::PacemakerTools tools;
    const auto deadline = call.deadline.within(tool_budget);
    const auto nodes = tools.read_nodes(deadline);
    RETURN_IF_ERROR(nodes);
    if (!std::ranges::contains(*nodes, cluster::ListedNode{writer, true})) {
        return tools.has_quorum(deadline); // else this host is the one that is lost
    }
    // Corosync lists a lost node until its token and consensus time-outs are over.
    RETURN_IF_ERROR(tools.has_joined(writer, deadline.within(hearsay_budget)));
    // A writer withdraws its score when its server has failed, and has none after a boot.
    const auto score =
        tools.read_node_attribute(cat("master-", call.environment.resource), writer, deadline);
    RETURN_IF_ERROR(score);
    return score->empty() || score->starts_with('-');
}

} // namespace

std::optional<bool>
ask_ping(const ocf::Call& call, const Settings& settings, const AgentState& state)
{
    if (settings.ping_ips.empty()) {
        return std::nullopt;
    }
    const auto holds_ms = milliseconds(settings.ping_interval).count() * ping_holds;
    if (state.ping && uptime_ms() - state.ping->at_ms <= holds_ms) {
        return state.ping->answered;
    }
    bool asked = false;
    for (const auto& text : settings.ping_ips) {
        const auto address = net::parse_ip_address(text);
        const auto answered = address
                                  ? net::answers_ping(*address, call.deadline.within(ping_budget))
                                  : Result<bool>(Error{Errc::bad_parameter, text});
        if (answered && *answered) {
            return true;
        }
        asked = asked || answered || answered.error().code == Errc::unreachable;
        if (!answered && answered.error().code != Errc::unreachable) {
            log::warning(answered.error().message); // nothing follows from that, so say it
        }
    }
    return asked && call.deadline.remaining().count() > 0 ? std::optional(false) : std::nullopt;
}

CachedNeighbours ask_neighbours(const ocf::Call& call, const AgentState& state)
{
    const auto now = uptime_ms();
    if (!state.host.checks.failed("ping")) {
        return {model::Elsewhere::unknown, 0};
    }
    const auto ping_failed = state.host.checks.failing_since.find("ping");
    const bool too_early = ping_failed == state.host.checks.failing_since.end() ||
                           now - state.host.checks.changed_ms < others_notice_ms;
    const auto last = state.neighbours.value_or(CachedNeighbours{});
    if (too_early || (last.at_ms != 0 && now - last.at_ms < ask_again_ms)) {
        return last;
    }
    return {look_elsewhere(call), now};
}

bool is_writer_absent(
    const ocf::Call& call,
    const Settings& settings,
    const AgentState& state,
    const model::ServerFacts& facts)
{
    const auto& writer = state.role.writer;
    if (writer.empty() || model::is_outside(writer) || !model::waits_for_source(facts)) {
        return false;
    }
    if (state.clients.is_writer_shut_out) {
        return true;
    }
    // Most failovers are over before that, and need the processors.
    const auto& failing = state.host.checks.failing_since;
    const auto since = failing.find("rep_threads");
    const auto failed_for_ms = since == failing.end() ? 0 : uptime_ms() - since->second;
    if (2 * failed_for_ms < settings.rules.trap_period * 1000) {
        return false;
    }
    const auto absent = ask_whether_absent(call, writer);
    // A writer's node or a cluster that does not answer is no fault of the replica either.
    return absent ? *absent : absent.error().code == Errc::timeout;
}

bool other_masters_there(const ocf::Call& call, const Settings& settings, const AgentState& state)
{
    if (!state.host.waiting_since_ms) {
        return false;
    }
    const auto states =
        read_reports(call, model::ReportAttributes(call.environment.resource).state);
    return states && std::ranges::all_of(settings.masters, [&](const std::string& master) {
               const auto found = states->find(master);
               const auto seen = found == states->end() ? model::HostState::unknown
                                                        : model::parse_host_state(found->second);
               return master == call.environment.node || seen == model::HostState::online ||
                      seen == model::HostState::awaiting_recovery;
           });
}

} // namespace mmm::mysql
