// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The fencing lease does not silence another agent's IP address; the lost host's Pacemaker removes
// that. A member whose Corosync was stopped to fence it needs `pcs cluster start`.
#include "lib/model/cluster/lease_fencing.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/cluster/failure_expiry.h"
#include "lib/model/cluster/fence_devices.h"
#include "lib/model/stored/stored_state.h"

#include <algorithm>

namespace mmm::model {

namespace {

std::string obstacle_of(const ResourceDefinition& resource)
{
    if (resource.agent != "ocf:mmm:mysql") {
        return {};
    }
    const auto durability = value_of(resource.parameters, "durability");
    if (!durability.empty() && durability != "lossless") {
        return cat("with durability=", durability, " a writer needs no replica to commit");
    }
    return parse_interval(value_of(resource.parameters, "lease")) == 0 ? "the parameter lease is 0"
                                                                       : "";
}

/// `prefixes` are beginnings of an agent's name, without its class and provider.
bool is_agent_among(std::string_view agent, std::string_view prefixes)
{
    const auto name = agent.substr(agent.rfind(':') + 1);
    return std::ranges::any_of(
        split(prefixes), [&](const std::string& prefix) { return name.starts_with(prefix); });
}

bool moves_with_primary(const ClusterConfiguration& configuration, const ResourceDefinition& other)
{
    return std::ranges::any_of(configuration.colocations, [&](const Colocation& rule) {
        const auto is_partner = [&](const ResourceDefinition& each) {
            return each.is_named(rule.with) &&
                   (each.agent == "ocf:mmm:vip" ||
                    (each.agent == "ocf:mmm:mysql" && rule.with_promoted));
        };
        return (other.is_named(rule.resource) || other.group == rule.resource) && rule.together &&
               !rule.advisory && std::ranges::any_of(configuration.resources, is_partner);
    });
}

/// An agent that moves with the primary leads clients to its server, which the lease has silenced.
bool is_safe_to_leave_running(
    const ClusterConfiguration& configuration, const ResourceDefinition& resource)
{
    constexpr std::string_view monitors = "ping ethmonitor Health SysInfo ClusterMon";
    constexpr std::string_view users_of_storage =
        "Filesystem LVM drbd iSCSI iscsi Raid mdraid ZFS exportfs nfsserver VirtualDomain Xen";
    const auto needs = value_of(resource.meta, "requires");
    if (is_fence_device(resource) || resource.agent.starts_with("ocf:mmm:") || needs == "nothing" ||
        needs == "quorum") {
        return true;
    }
    return resource.agent.starts_with("ocf:") &&
           (is_agent_among(resource.agent, monitors) ||
            (moves_with_primary(configuration, resource) &&
             !is_agent_among(resource.agent, users_of_storage)));
}

/// Pacemaker lists nothing for a node that it has not seen since the cluster started.
bool is_unseen(const ClusterNode& node)
{
    return node.unclean && !node.is_expected;
}

/// Empty if each of its commits waits for a host of the cluster.
std::string why_writer_commits_alone(const WriterRecord& term)
{
    if (term.is_alone() || term.durability != Durability::lossless) {
        return "it may commit without a replica";
    }
    return term.strangers.empty() ? "" : "replicas outside the cluster acknowledge its commits";
}

const ResourceInstance*
instance_on(const ClusterStatus& status, const std::string& resource, const std::string& node)
{
    const auto found = std::ranges::find_if(status.instances, [&](const ResourceInstance& each) {
        return each.id == resource && contains(each.nodes, node);
    });
    return found == status.instances.end() ? nullptr : &*found;
}

bool may_serve(const ClusterView& view, const ResourceDefinition& database, const ClusterNode& node)
{
    const auto is_address_there = [&](const ResourceInstance& each) {
        return each.agent == "ocf:mmm:vip" && contains(each.nodes, node.name);
    };
    const auto voters = split(value_of(database.parameters, "voters"), ", \t");
    return instance_on(view.status, database.id, node.name) != nullptr ||
           std::ranges::any_of(view.status.instances, is_address_there) ||
           (is_unseen(node) && !contains(voters, node.name));
}

} // namespace

bool is_lease_device(const ResourceDefinition& resource)
{
    return resource.agent == lease_agent;
}

std::string obstacle_to_lease(const ClusterConfiguration& configuration)
{
    const auto policy = value_of(configuration.properties, "no-quorum-policy");
    if (policy == "ignore" || policy == "freeze") {
        return cat("with no-quorum-policy=", policy, " a host that is cut off goes on");
    }
    // Only another node can tell a host that was frozen that it has been fenced meanwhile.
    if (const auto nodes = configuration.permanent_attributes.size(); nodes == 1 || nodes == 2) {
        return "the cluster has fewer than three nodes";
    }
    for (const auto& resource : configuration.resources) {
        if (auto obstacle = obstacle_of(resource); !obstacle.empty()) {
            return obstacle;
        }
    }
    return {};
}

std::string resource_needing_power_fencing(const ClusterView& view, const ClusterNode& node)
{
    const auto& resources = view.configuration.resources;
    for (const auto& instance : view.status.instances) {
        // A bundle's containers, and a resource that was deleted while it ran, have no definition.
        if (contains(instance.nodes, node.name) &&
            !std::ranges::contains(resources, instance.id, &ResourceDefinition::id) &&
            !is_safe_to_leave_running(
                view.configuration, {instance.id, instance.agent, {}, {}, {}, {}})) {
            return instance.id;
        }
    }
    for (const auto& resource : resources) {
        const bool is_enabled = to_lower(value_of(resource.meta, "target-role")) != "stopped";
        const bool may_run = instance_on(view.status, resource.id, node.name) != nullptr ||
                             (is_unseen(node) && is_enabled);
        if (may_run && !is_safe_to_leave_running(view.configuration, resource)) {
            return resource.id;
        }
    }
    return {};
}

bool is_lease_recorded(
    const ClusterConfiguration& configuration, std::string_view database, std::string_view host)
{
    return !configuration.permanent(host, attribute_name("leased", database)).empty();
}

Result<std::optional<std::vector<std::string>>> plan_lease_fencing(
    const ClusterView& view,
    const ResourceDefinition& database,
    const std::optional<WriterRecord>& last,
    const std::string& target)
{
    const auto* lost = view.status.find_node(target);
    if (lost == nullptr || !lost->member) {
        return Error{Errc::refused, "it is no node of the cluster"};
    }
    if (const auto other = resource_needing_power_fencing(view, *lost); !other.empty()) {
        return Error{Errc::refused, cat("the resource ", other, " may still run there")};
    }
    if (!may_serve(view, database, *lost)) {
        return std::optional<std::vector<std::string>>();
    }
    // Pacemaker would neither replace nor restart the server, which resumes if it is left alone.
    if (parse_boolean(value_of(database.meta, "is-managed")) == false ||
        parse_boolean(value_of(database.meta, "maintenance")) == true) {
        return Error{Errc::refused, "the database is unmanaged; run: mmm_control set_active"};
    }
    if (last && last->writer == target) {
        if (auto why = why_writer_commits_alone(*last); !why.empty()) {
            return Error{Errc::refused, std::move(why)};
        }
    }
    // Without a writer any master may be in the middle of its promotion.
    const auto* writer = last ? view.status.find_node(last->writer) : nullptr;
    const auto* open = writer == nullptr || writer == lost || writer->unclean
                           ? nullptr
                           : instance_on(view.status, database.id, writer->name);
    const bool has_other_writer = open != nullptr && open->role == InstanceRole::promoted;
    std::vector<std::string> hosts;
    for (const auto& node : view.status.nodes) {
        const bool has_left =
            !view.configuration.permanent(node.name, attribute_name("gone", database.id)).empty();
        if (&node == lost || !may_serve(view, database, node) || (has_left && &node != writer) ||
            (node.unclean && has_other_writer)) {
            continue;
        }
        if (node.unclean) {
            return Error{
                Errc::refused, cat(node.name, " is lost too, and may go on replicating with it")};
        }
        if (instance_on(view.status, database.id, node.name) != nullptr) {
            hosts.push_back(node.name);
        }
    }
    return std::optional(hosts);
}

MemberStep next_step_for(const MemberToFence& member)
{
    // Pacemaker restarts a daemon that has crashed, and the node then needs no fencing.
    constexpr std::chrono::seconds time_to_recover{8};
    const auto time_to_leave = member.lease + std::chrono::seconds(2);
    if (!member.is_unclean && !member.is_requested) {
        return MemberStep::spare;
    }
    if (!member.since_revocation) {
        return member.is_requested || member.waited >= time_to_recover ? MemberStep::revoke
                                                                       : MemberStep::wait;
    }
    if (*member.since_revocation < time_to_leave) {
        return MemberStep::wait;
    }
    return *member.since_revocation < 2 * time_to_leave ? MemberStep::end_corosync
                                                        : MemberStep::give_up;
}

} // namespace mmm::model
