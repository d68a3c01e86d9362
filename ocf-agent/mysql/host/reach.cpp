// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/reach.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/in_parallel.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/host/host_report.h"
#include "lib/model/host/unreached_server.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/observe.h"

#include <algorithm>
#include <utility>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds complaint_budget{2000};
constexpr milliseconds login_budget{1000};
constexpr std::int64_t quiet_interval_ms = 20000;
constexpr std::int64_t trouble_interval_ms = 5000;

std::string attribute(const ocf::Call& call)
{
    return model::attribute_name("unreached", call.environment.resource);
}

bool is_due(std::int64_t asked_at_ms, bool trouble)
{
    const auto age = uptime_ms() - asked_at_ms;
    return asked_at_ms == 0 || age < 0 ||
           age >= (trouble ? trouble_interval_ms : quiet_interval_ms);
}

/// Why nobody listens there; empty when somebody answers, be it with a refusal, or is slow.
std::string why_unreached(const Settings& settings, const std::string& host, Deadline deadline)
{
    const auto server = connect_host(settings, host, deadline);
    return server || server.error().code != Errc::unreachable ? std::string()
                                                              : server.error().message;
}

/// Without an address nobody can say.
std::string why_unreached_here(const ocf::Call& call, const Settings& settings)
{
    const auto& node = call.environment.node;
    return host_address(settings, node)
               ? why_unreached(settings, node, call.deadline.within(login_budget))
               : std::string();
}

struct Neighbour {
    std::string name;
    bool missed = false;
};

/// Their names, separated by blanks.
std::string missed_masters(
    const ocf::Call& call,
    const Settings& settings,
    const model::ServerFacts& facts,
    bool trusts_link)
{
    std::vector<Neighbour> neighbours;
    for (const auto& master : settings.masters) {
        if (master != call.environment.node) {
            neighbours.push_back({master, false});
        }
    }
    const auto deadline = call.deadline.within(login_budget);
    for_each_in_parallel(neighbours, [&](Neighbour& neighbour) {
        const auto address = host_address(settings, neighbour.name);
        const bool linked = trusts_link && address && facts.link && facts.link->running() &&
                            facts.link->source_host == *address;
        neighbour.missed =
            address && !linked && !why_unreached(settings, neighbour.name, deadline).empty();
    });
    std::erase_if(neighbours, [](const Neighbour& neighbour) { return !neighbour.missed; });
    std::vector<std::string> names;
    for (const auto& neighbour : neighbours) {
        names.push_back(neighbour.name);
    }
    return join(names, " ");
}

/// What the cluster was told, when a tool has failed. No list of hosts equals it.
constexpr std::string_view not_known = "(unknown)";

/// In a former life of the server, which the agent has forgotten.
std::string told_before(const ocf::Call& call)
{
    const auto all = cluster::PacemakerTools().read_attribute_of_all(
        attribute(call), call.deadline.within(complaint_budget));
    if (!all) {
        return std::string(not_known);
    }
    const auto own = all->find(call.environment.node);
    return own == all->end() ? std::string() : own->second;
}

Result<> tell(const ocf::Call& call, const std::string& missed)
{
    const cluster::PacemakerTools tools;
    const auto deadline = call.deadline.within(complaint_budget);
    const auto& node = call.environment.node;
    return missed.empty() ? tools.delete_node_attribute(attribute(call), deadline, node)
                          : tools.set_private_attribute(attribute(call), missed, deadline, node);
}

} // namespace

CachedReach ask_reach(
    const ocf::Call& call,
    const Settings& settings,
    const AgentState& state,
    const model::ServerFacts& facts)
{
    if (facts.offline_mode) { // the agent comes in all the same
        return {.why = "offline_mode is ON there", .at_ms = uptime_ms()};
    }
    // Without a time, so that the answer does not outlast the complaint.
    if (!facts.read_only && !state.clients.shut_out.empty()) {
        return {state.clients.shut_out, 0, !state.clients.may_move};
    }
    auto asked = state.reach.value_or(CachedReach{});
    const bool first = !state.reach;
    if (!first && !is_due(asked.at_ms, !asked.why.empty())) {
        return asked;
    }
    asked = {.why = {}, .at_ms = uptime_ms()};
    if (!facts.read_only && facts.semi_sync.replicas > 0) {
        return asked; // they came over the network; the writer notices at once when they are gone
    }
    asked.why = why_unreached_here(call, settings);
    // Others had no time to look yet; and whether a writer is given up, mmm_mond decides.
    if (asked.why.empty() && !first && facts.read_only) {
        const auto without = read_unreached(call).of(call.environment.node);
        asked.why = without.empty()
                        ? std::string()
                        : cat("its server cannot be reached from ", join(without, ", "));
    }
    return asked;
}

void look_at_neighbours(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts, bool has_news)
{
    const auto& resource = call.environment.resource;
    if (const auto& known = read_agent_state(resource).missed;
        !has_news && !is_due(known.at_ms, !known.hosts.empty())) {
        return;
    }
    const auto lock = lock_neighbours(resource, Deadline::after({}));
    if (!lock) {
        return;
    }
    const auto last = read_agent_state(resource).missed;
    const auto told = last.at_ms == 0 ? told_before(call) : last.hosts;
    auto missed = missed_masters(call, settings, facts, !has_news && told.empty());
    if (missed != told) {
        if (const auto done = tell(call, missed); !done) {
            log::warning(done.error().message);
            missed = not_known; // a tool that fails may have written all the same
        }
    }
    update_agent_state(resource, [&](AgentState& state) { state.missed = {missed, uptime_ms()}; });
}

Unreached read_unreached(const ocf::Call& call)
{
    const cluster::PacemakerTools tools;
    const auto deadline = call.deadline.within(complaint_budget);
    Unreached read{tools.read_attribute_of_all(attribute(call), deadline).value_or({}), {}};
    if (!read.missed.empty()) {
        read.states = tools
                          .read_attribute_of_all(
                              model::attribute_name("state", call.environment.resource), deadline)
                          .value_or({});
    }
    return read;
}

} // namespace mmm::mysql
