// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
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
    if (!is_fence_device(resource) && !resource.agent.starts_with("ocf:mmm:")) {
        return cat("the resource ", resource.id, " would go on running there");
    }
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

/// Pacemaker lists nothing for a node that it has not seen since the cluster started.
bool may_serve(const ClusterView& view, const ResourceDefinition& database, const ClusterNode& node)
{
    const auto is_address_there = [&](const ResourceInstance& each) {
        return each.agent == "ocf:mmm:vip" && contains(each.nodes, node.name);
    };
    const auto voters = split(value_of(database.parameters, "voters"), ", \t");
    return instance_on(view.status, database.id, node.name) != nullptr ||
           std::ranges::any_of(view.status.instances, is_address_there) ||
           (node.unclean && !node.is_expected && !contains(voters, node.name));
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
    if (!may_serve(view, database, *lost)) {
        return std::optional<std::vector<std::string>>();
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

} // namespace mmm::model
