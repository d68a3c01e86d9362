// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/writer/default_durability.h"

#include "lib/base/log.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/host/voters.h"
#include "lib/model/promotion/change_to_lossless.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/host_address.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/memory/record_safety.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <chrono>

namespace mmm::mysql {

namespace {

constexpr std::chrono::milliseconds replicas_budget{500};

Result<model::ChangeToLossless>
look_at_replicas(const ocf::Call& call, const Settings& settings, const model::HostFacts& self)
{
    const cluster::PacemakerTools tools;
    const auto deadline = call.deadline.within(tool_budget);
    const auto nodes = tools.read_nodes(deadline);
    RETURN_IF_ERROR(nodes);
    const auto notes =
        tools.read_attribute_of_all(model::attribute_name("notes", settings.resource), deadline);
    RETURN_IF_ERROR(notes);

    model::ChangeToLossless change{settings.resource, self};
    change.writer.address = host_address(settings, self.name).value_or({});
    change.earlier =
        model::Transactions::parse(read_agent_state(settings.resource).writer_watch.executed)
            .value_or(self.facts->executed.of_writers());
    std::vector<std::string> members;
    std::vector<std::string> replicas;
    for (const auto& node : *nodes) {
        const auto report = notes->find(node.name);
        const bool reports = node.is_member && report != notes->end() && !report->second.empty();
        if (node.name != self.name && reports) {
            members.push_back(node.name);
            change.reports[node.name] = model::NotesReport::parse(report->second);
        }
        if (node.name != self.name && (reports || !node.is_member)) {
            replicas.push_back(node.name);
        }
    }
    change.replicas = model::count_acknowledging_hosts(
        replicas, settings.voters, settings.masters, settings.bystanders);
    if (self.facts->semi_sync.replicas > 0) {
        change.members = observe_hosts(settings, members, call.deadline.within(replicas_budget));
    }
    change.continues_alone = continues_alone(call, settings);
    change.is_confirmed = change.continues_alone && members_that_confirm(call, settings);
    change.is_told_to_wait = !settings.is_without_replica_default && !settings.continues_alone;
    return change;
}

std::optional<model::Doubt>
find_obstacle(const ocf::Call& call, const Settings& settings, const model::HostFacts& self)
{
    const bool commits_alone = read_agent_state(settings.resource).role.commits_alone;
    if (!settings.is_durability_default || !call.environment.promotable ||
        !model::has_yet_to_become_lossless(self.facts->semi_sync, commits_alone)) {
        return std::nullopt;
    }
    const auto change = look_at_replicas(call, settings, self);
    if (!change) {
        log::info(change.error().message);
        return model::unchecked_change_to_lossless(settings.resource);
    }
    auto obstacle = model::obstacle_to_lossless(*change);
    if (!obstacle) {
        log::notice(
            "a replica has caught up: from now on each commit waits for a replica "
            "(durability=lossless is the default)");
    }
    return obstacle;
}

} // namespace

Settings with_durability_for_now(
    const ocf::Call& call, const Settings& settings, const model::HostFacts& self)
{
    const auto obstacle = find_obstacle(call, settings, self);
    keep_doubts(
        settings.resource,
        "default",
        obstacle ? std::vector{*obstacle} : std::vector<model::Doubt>());
    auto for_now = settings;
    if (obstacle) {
        for_now.durability = model::Durability::available;
        for_now.continues_alone = for_now.continues_in_pair = false;
    }
    return for_now;
}

bool is_still_available(const std::string& resource)
{
    return read_agent_state(resource).doubts.contains("default");
}

} // namespace mmm::mysql
