// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/findings/holdbacks.h"

#include "lib/base/text.h"
#include "lib/model/cluster/cluster_fencing.h"
#include "lib/model/cluster/fence_devices.h"
#include "lib/tools/model/control/prospects.h"
#include "lib/tools/model/findings/ordered_work.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// The primitive, and the clone and the group around it.
std::vector<std::string> names_in_constraints(const Observation& seen, std::string_view primitive)
{
    const auto& all = seen.cluster.configuration.resources;
    const auto found = std::ranges::find(all, primitive, &ResourceDefinition::id);
    auto names = found == all.end() ? std::vector<std::string>()
                                    : std::vector{found->id, found->clone, found->group};
    std::erase(names, "");
    return names;
}

/// The database has findings of its own.
bool is_foreign_and_stopped(const Observation& seen, const std::string& name)
{
    return !seen.roles.definition.is_named(name) &&
           std::ranges::none_of(seen.cluster.status.instances, [&](const ResourceInstance& each) {
               return !each.nodes.empty() && contains(names_in_constraints(seen, each.id), name);
           });
}

bool is_disabled_resource(const Observation& seen, std::string_view name)
{
    return std::ranges::any_of(seen.cluster.configuration.resources, [&](const auto& each) {
        return each.is_named(name) && to_lower(value_of(each.meta, "target-role")) == "stopped";
    });
}

std::optional<Remark>
find_missing_resource(const Observation& seen, const std::vector<std::string>& names)
{
    const auto needs = [&](const std::string& constraint, const std::string& resource) {
        return Remark{
            "",
            cat("the constraint ",
                constraint,
                " needs the resource ",
                resource,
                ", which does not run"),
            is_disabled_resource(seen, resource)
                ? to_run("pcs resource enable {}", resource)
                : advise(
                      "find the cause with crm_mon -1rf, then {}",
                      to_run("pcs resource cleanup {}", resource))};
    };
    for (const auto& each : seen.cluster.configuration.colocations) {
        if (contains(names, each.resource) && !each.advisory &&
            is_foreign_and_stopped(seen, each.with)) {
            return needs(each.id, each.with);
        }
    }
    for (const auto& each : seen.cluster.configuration.orderings) {
        if (contains(names, each.then) && each.mandatory && each.first_action == "start" &&
            is_foreign_and_stopped(seen, each.first)) {
            return needs(each.id, each.first);
        }
    }
    return std::nullopt;
}

} // namespace

bool awaits_pacemaker(const Observation& seen)
{
    const auto is_unplaced = [&](const ClusterRole& role) {
        const auto lacks_it = [&](const Host& host) {
            return !role.is_on(host.name) &&
                   (role.exclusive ? role.follows_promoted && host.promoted
                                   : host.state == HostState::online);
        };
        return std::ranges::any_of(seen.roles.hosts, lacks_it);
    };
    return (seen.roles.writer().empty() && seen.roles.standby_of().empty()) ||
           !ordered_writer(seen).empty() || std::ranges::any_of(seen.roles.roles, is_unplaced) ||
           !view_fencing(seen.cluster).stopped.empty();
}

std::optional<Remark>
find_holdback(const Observation& seen, std::string_view primitive, std::string_view host)
{
    const auto names = names_in_constraints(seen, primitive);
    const auto& [status, configuration] = seen.cluster;
    if (is_disabled_resource(seen, primitive)) {
        const bool is_device = is_fence_device(*std::ranges::find_if(
            configuration.resources, [&](const auto& each) { return each.is_named(primitive); }));
        return Remark{
            "",
            cat("the resource ", primitive, " is disabled"),
            to_run("pcs {} enable {}", is_device ? "stonith" : "resource", primitive)};
    }
    for (const auto& need : configuration.ticket_needs) {
        const auto ticket = status.tickets.find(need.ticket);
        if (contains(names, need.resource) && (ticket == status.tickets.end() || !ticket->second)) {
            return Remark{
                "",
                cat("the constraint ",
                    need.id,
                    " needs the ticket ",
                    need.ticket,
                    ", which is not granted"),
                cat("have booth grant it; without booth, and only if no other site has it: "
                    "crm_ticket --ticket ",
                    need.ticket,
                    " --grant --force")};
        }
    }
    for (const auto& ban : status.bans) {
        if (contains(names, ban.resource) && ban.node == host && ban.absolute &&
            !comes_of_a_report(ban, configuration)) {
            return Remark{
                "",
                cat("the constraint ", ban.constraint, " keeps it off ", host),
                to_run("pcs constraint delete {}", ban.constraint)};
        }
    }
    return find_missing_resource(seen, names);
}

std::vector<std::string> placing_constraints(const Observation& seen, std::string_view primitive)
{
    const auto names = names_in_constraints(seen, primitive);
    std::vector<std::string> ids;
    for (const auto& each : seen.cluster.configuration.colocations) {
        if (contains(names, each.resource)) {
            ids.push_back(each.id);
        }
    }
    for (const auto& each : seen.cluster.configuration.locations) {
        if (contains(names, each.resource) &&
            std::ranges::none_of(
                each.attributes, [](const auto& name) { return name.starts_with("mmm-"); })) {
            ids.push_back(each.id);
        }
    }
    return ids;
}

NextStep step_for_unplaced(const Observation& seen, std::string_view primitive)
{
    if (seen.is_at_work == true) {
        return "wait a moment";
    }
    const auto ids = placing_constraints(seen, primitive);
    return cat(
        seen.is_at_work == false ? "Pacemaker plans no change; " : "",
        ids.empty() ? "" : cat("check the constraints ", join(ids, ", "), "; "),
        "see the scores with crm_simulate --live-check --show-scores");
}

} // namespace mmm::model
