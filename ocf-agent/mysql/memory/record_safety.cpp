// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/memory/record_safety.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/in_parallel.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/host/voters.h"
#include "lib/model/stored/stored_state.h"
#include "lib/model/writer/alone.h"
#include "lib/node/agent_state.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <algorithm>
#include <chrono>

namespace mmm::mysql {

namespace {

using model::NodeStanding;

constexpr std::chrono::milliseconds node_answer_budget{1000};
/// An older configuration, or a new start of Pacemaker in maintenance, takes the attributes away.
constexpr std::int64_t confirmation_interval_ms = 10000;

Result<bool> has_confirmed(const ocf::Call& call, const std::string& host)
{
    const auto value = cluster::PacemakerTools().read_permanent_attribute(
        model::attribute_name("continue", call.environment.resource),
        host,
        call.deadline.within(tool_budget));
    RETURN_IF_ERROR(value);
    return !value->empty();
}

/// A node that does not answer is unknown.
Result<std::vector<NodeStanding>> ask_other_nodes(const ocf::Call& call)
{
    const cluster::PacemakerTools tools;
    const auto nodes = tools.read_nodes(call.deadline.within(tool_budget));
    RETURN_IF_ERROR(nodes);
    std::vector<std::pair<cluster::ListedNode, NodeStanding>> asked;
    for (const auto& node : *nodes) {
        if (node.name != call.environment.node) {
            asked.emplace_back(node, NodeStanding::unknown);
        }
    }
    const auto deadline = call.deadline.within(node_answer_budget);
    const bool is_pair = asked.size() == 1;
    for_each_in_parallel(asked, [&](auto& one) {
        const auto& name = one.first.name;
        if (is_pair && tools.is_down(name, deadline).value_or(false)) {
            one.second = NodeStanding::down;
        } else if (one.first.is_member && tools.has_joined(name, deadline).value_or(false)) {
            one.second = NodeStanding::joined;
        }
    });
    std::vector<NodeStanding> standings;
    standings.reserve(asked.size());
    for (const auto& one : asked) {
        standings.push_back(one.second);
    }
    return standings;
}

/// The nodes that have had a writer since Pacemaker was started there. The attribute daemon forgets
/// the mark when it ends, and fencing ends it before another host goes on alone.
Result<Values> read_current_nodes(const ocf::Call& call)
{
    auto marks = cluster::PacemakerTools().read_attribute_of_all(
        model::attribute_name("current", call.environment.resource),
        call.deadline.within(tool_budget));
    if (marks) {
        std::erase_if(*marks, [](const auto& mark) { return mark.second.empty(); });
    }
    return marks;
}

Result<> set_confirmation(const ocf::Call& call, bool confirms)
{
    const auto& node = call.environment.node;
    const auto has = has_confirmed(call, node);
    if (!has || *has == confirms) {
        RETURN_IF_ERROR(has);
        return {};
    }
    // Without quorum this node's configuration could replace a newer one later.
    RETURN_IF_ERROR(check_quorum(call));
    const cluster::PacemakerTools tools;
    const auto name = model::attribute_name("continue", call.environment.resource);
    const auto deadline = call.deadline.within(tool_budget);
    return confirms ? tools.set_permanent_attribute(name, "1", node, deadline)
                    : tools.delete_permanent_attribute(name, node, deadline);
}

Result<std::size_t> count_hosts(const ocf::Call& call, const Settings& settings)
{
    const cluster::PacemakerTools tools;
    const auto deadline = call.deadline.within(tool_budget);
    const auto nodes = tools.read_nodes(deadline);
    RETURN_IF_ERROR(nodes);
    const auto reported = tools.read_attribute_of_all(
        model::attribute_name("bystander", settings.resource), deadline);
    RETURN_IF_ERROR(reported);
    auto bystanders = settings.bystanders;
    std::vector<std::string> names;
    for (const auto& node : *nodes) {
        names.push_back(node.name);
        if (const auto why = reported->find(node.name);
            why != reported->end() && !why->second.empty()) {
            bystanders.push_back(node.name);
        }
    }
    return model::count_acknowledging_hosts(names, settings.voters, settings.masters, bystanders);
}

/// A count that fails leaves the last one in force.
void recount_hosts(const ocf::Call& call, const Settings& settings)
{
    const auto at_ms = read_agent_state(settings.resource).alone.counted_at_ms;
    if (settings.continues_alone == settings.continues_in_pair || !call.environment.promotable ||
        (at_ms != 0 && uptime_ms() - at_ms < confirmation_interval_ms)) {
        return;
    }
    const auto hosts = count_hosts(call, settings);
    if (!hosts) {
        log::info(cat("could not count the cluster's hosts: ", hosts.error().message));
        return;
    }
    update_agent_state(settings.resource, [&](AgentState& state) {
        state.alone.hosts = *hosts;
        state.alone.counted_at_ms = uptime_ms();
    });
}

} // namespace

bool continues_alone(const ocf::Call& call, const Settings& settings)
{
    if (settings.continues_alone || !settings.continues_in_pair) {
        return settings.continues_alone;
    }
    if (read_agent_state(settings.resource).alone.counted_at_ms == 0) {
        recount_hosts(call, settings);
    }
    const auto& counted = read_agent_state(settings.resource).alone;
    return counted.counted_at_ms != 0 && counted.hosts <= 2;
}

Result<> check_quorum(const ocf::Call& call)
{
    const auto has = cluster::PacemakerTools().has_quorum(call.deadline.within(tool_budget));
    if (has && !*has) {
        return Error{Errc::refused, "this part of the cluster has no quorum"};
    }
    RETURN_IF_ERROR(has);
    return {};
}

bool sees_writer(const model::Role& role, const model::ServerFacts& facts)
{
    return !facts.read_only || (!role.writer.empty() && role.followed == role.writer &&
                                facts.link && facts.link->running());
}

Result<bool>
mark_current(const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts)
{
    const auto marked = read_current_nodes(call);
    RETURN_IF_ERROR(marked);
    const auto lacks_mark = [&](const std::string& node) { return !marked->contains(node); };
    if (!sees_writer(read_agent_state(settings.resource).role, facts)) {
        return !lacks_mark(call.environment.node);
    }
    const cluster::PacemakerTools tools;
    const auto name = model::attribute_name("current", settings.resource);
    const auto deadline = call.deadline.within(tool_budget);
    if (lacks_mark(call.environment.node)) {
        RETURN_IF_ERROR(tools.set_private_attribute(name, "1", deadline));
    }
    // No agent runs on a voter, whose mark lets the only running master reboot.
    if (!facts.read_only && std::ranges::any_of(settings.voters, lacks_mark)) {
        const auto nodes = tools.read_nodes(deadline);
        RETURN_IF_ERROR(nodes);
        for (const auto& node : *nodes) {
            if (node.is_member && contains(settings.voters, node.name) &&
                !settings.is_master(node.name)) {
                RETURN_IF_ERROR(tools.set_private_attribute(name, "1", deadline, node.name));
            }
        }
    }
    return true;
}

void confirm_continue(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts)
{
    recount_hosts(call, settings);
    // Without GTIDs nobody can tell whether a replica has all that was written alone.
    const bool confirms =
        continues_alone(call, settings) && facts.uses_gtid && call.environment.promotable;
    const auto at_ms = read_agent_state(settings.resource).alone.confirmed_at_ms;
    if (confirms ? at_ms != 0 && uptime_ms() - at_ms < confirmation_interval_ms : at_ms == 0) {
        return;
    }
    const auto set = set_confirmation(call, confirms);
    const auto is_settled = !set       ? set.error()
                            : confirms ? mark_current(call, settings, facts)
                                       : true;
    if (!is_settled) {
        log::info(cat("could not confirm without_replica: ", is_settled.error().message));
    } else if (*is_settled) {
        update_agent_state(settings.resource, [&](AgentState& state) {
            state.alone.confirmed_at_ms = confirms ? uptime_ms() : 0;
        });
    }
}

Result<std::vector<std::string>>
members_that_confirm(const ocf::Call& call, const Settings& settings)
{
    const auto nodes = cluster::PacemakerTools().read_nodes(call.deadline.within(tool_budget));
    RETURN_IF_ERROR(nodes);
    std::vector<std::string> members;
    for (const auto& node : *nodes) {
        if (contains(settings.voters, node.name) && !settings.is_master(node.name)) {
            continue;
        }
        const auto confirmed = has_confirmed(call, node.name);
        RETURN_IF_ERROR(confirmed);
        if (!*confirmed) {
            return Error{
                Errc::refused,
                cat(node.name,
                    " has not confirmed that it supports without_replica=continue; start its "
                    "server, with GTIDs and this version of mmm-ha (see mmm_control why)")};
        }
        if (node.is_member && node.name != call.environment.node) {
            members.push_back(node.name);
        }
    }
    return members;
}

Result<> check_nodes_answer(const ocf::Call& call)
{
    const auto others = ask_other_nodes(call);
    RETURN_IF_ERROR(others);
    if (!model::is_record_safe(*others)) {
        return Error{
            Errc::refused,
            others->size() == 1 ? "the other node does not answer, and is not fenced yet"
                                : "most nodes of the cluster do not answer"};
    }
    return {};
}

Result<> check_alone_is_known(const ocf::Call& call, const Settings& settings)
{
    RETURN_IF_ERROR(check_nodes_answer(call));
    // After the answers: a write of the record that had seemed to fail has arrived by now.
    const auto term =
        TermStore(settings).read_record(call.environment.node, call.deadline.within(tool_budget));
    if (!term || !*term || !model::admits_one_copy(**term, settings.durability)) {
        RETURN_IF_ERROR(term);
        return Error{
            Errc::conflict, "the cluster's record of the current writer was changed meanwhile"};
    }
    return check_quorum(call);
}

} // namespace mmm::mysql
