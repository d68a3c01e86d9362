// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What Pacemaker knows: the status that crm_mon reports and the configuration in the CIB, as far as
// this project needs them. Plain data.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

using NameValues = std::map<std::string, std::string, std::less<>>;

/// The value, or empty when there is none of that name.
inline std::string value_of(const NameValues& values, std::string_view name)
{
    const auto found = values.find(name);
    return found == values.end() ? std::string{} : found->second;
}

struct ClusterNode {
    std::string name;
    bool member = true; ///< a cluster node; false for remote and guest nodes
    bool online = false;
    bool standby = false;
    bool maintenance = false;
    bool pending = false;     ///< Corosync sees it, Pacemaker has not joined yet
    bool unclean = false;     ///< lost and not fenced yet: nobody knows what runs there
    NameValues attributes;    ///< transient and permanent ones
    std::uint32_t id = 0;     ///< Corosync's
    bool is_expected = false; ///< it has joined since the cluster started, and has not been stopped
};

/// The role of a resource instance, named as in Pacemaker 2.1 and 3.0.
enum class InstanceRole {
    unknown,
    stopped,
    starting,
    started,
    stopping,
    unpromoted,
    promoting,
    promoted,
    demoting
};

/// A primitive, or one instance of a clone.
struct ResourceInstance {
    std::string id;            ///< without an instance number
    std::optional<int> number; ///< of an instance of a globally unique clone
    std::string collection;    ///< the clone or group that holds it, otherwise empty
    std::string agent;         ///< "ocf:mmm:mysql"
    InstanceRole role = InstanceRole::unknown;
    bool managed = true;
    bool failed = false;            ///< a failure that the cluster does not ignore
    bool blocked = false;           ///< the cluster will not touch it until an operator acts
    std::vector<std::string> nodes; ///< where it is active
};

/// An action that failed and was not cleaned up.
struct FailedAction {
    std::string resource; ///< as the cluster names it: "reader:0"
    std::string node;
    std::string task;   ///< "promote"
    std::string reason; ///< the agent's exit reason, or Pacemaker's text for the result
    std::string mark;   ///< distinguishes two failures of the same action
    std::optional<std::int64_t> when; ///< seconds since the epoch
};

/// The last stop of a resource on a node, if Pacemaker still has a record of it.
struct StopRecord {
    std::string resource;
    std::string node;
    std::int64_t when = 0; ///< seconds since the epoch
};

/// The current fail count of a resource on a node.
struct FailureCount {
    std::string resource;
    std::string node;
    int count = 0;     ///< at most 1000000, which also stands for "for ever"
    int threshold = 0; ///< migration-threshold: this many failures ban the node; 0 for no limit
    std::optional<std::int64_t> last; ///< seconds since the epoch
};

/// A constraint that currently keeps a resource off a node (rules are evaluated).
struct Ban {
    std::string constraint;
    std::string resource;
    std::string node;
    bool absolute = false;      ///< -INFINITY
    bool promoted_only = false; ///< unpromoted instances may run there
};

struct FencingEvent {
    std::string node;
    bool success = false;
    std::optional<std::int64_t> completed; ///< seconds since the epoch
    bool is_by_hand = false;               ///< "pcs stonith confirm"
};

struct ClusterStatus {
    std::string dc; ///< empty while there is none
    bool quorate = false;
    bool stonith_enabled = true;
    bool maintenance_mode = false;
    std::vector<ClusterNode> nodes;
    std::vector<ResourceInstance> instances;
    std::vector<FailedAction> failures;
    std::vector<FailureCount> failure_counts;
    std::vector<StopRecord> stops;
    std::vector<Ban> bans;
    std::vector<FencingEvent> fencing; ///< newest first
    /// Whether each ticket is granted, by name. Has all tickets in constraints or in the status.
    std::map<std::string, bool, std::less<>> tickets = {};
    /// What Pacemaker's fencer has said of the devices that name no hosts: the nodes that each can
    /// fence. Empty if it was not asked.
    std::optional<std::map<std::string, std::vector<std::string>>> fence_targets = {};
    /// Monitors that have reported a degraded server. The cluster does not count them as failures.
    std::vector<FailedAction> degraded = {};
    /// Nodes whose fencing is pending because a command has asked for it, such as pcs stonith
    /// fence.
    std::vector<std::string> fencing_requests = {};

    [[nodiscard]] const ClusterNode* find_node(std::string_view name) const
    {
        const auto found = std::ranges::find(nodes, name, &ClusterNode::name);
        return found == nodes.end() ? nullptr : &*found;
    }

    /// Empty if it is not set, or the node is away.
    [[nodiscard]] std::string attribute(std::string_view node, std::string_view name) const
    {
        const auto* found = find_node(node);
        return found == nullptr ? std::string() : value_of(found->attributes, name);
    }
};

/// A primitive as it is configured.
struct ResourceDefinition {
    std::string id;
    std::string agent;
    std::string clone; ///< the clone around it, otherwise empty
    std::string group; ///< the group around it, otherwise empty
    NameValues parameters;
    NameValues meta; ///< its own, then the clone's, then the group's, then the defaults

    /// True for the primitive's name and for that of the clone around it.
    [[nodiscard]] bool is_named(std::string_view name) const
    {
        return id == name || (!clone.empty() && clone == name);
    }
};

struct Colocation {
    std::string resource;
    std::string with;
    bool with_promoted = false;
    bool together = false; ///< a positive score
    bool advisory = false; ///< less than INFINITY: the resource may run elsewhere
    std::string id = {};
};

/// The resource runs, or is promoted, only while the cluster has the ticket.
struct TicketNeed {
    std::string id;
    std::string ticket;
    std::string resource;
};

/// An order constraint between two resources.
struct Ordering {
    std::string id;
    std::string first;
    std::string first_action;
    std::string then;
    std::string then_action;
    bool mandatory = false;
};

/// A location constraint. `node` is empty for a rule about anything other than a node's name.
struct Location {
    std::string id;
    std::string resource;
    std::string node;
    bool never = false; ///< -INFINITY
    bool any_role = true;
    bool preferred = false; ///< a positive score
    bool limited = false;   ///< has an end time, past or future
    /// For a rule with -INFINITY: the only nodes that it does not ban.
    std::vector<std::string> only_nodes = {};
    /// The node attributes that its rule tests, other than the node name.
    std::vector<std::string> attributes = {};
};

/// An alert of Pacemaker whose agent is mmm_alert.
struct Alert {
    std::string id = "mmm";
    std::string settings = "/etc/mmm-ha/alert.cnf";
    std::vector<std::string> recipients = {};
    std::vector<std::string> attributes = {}; ///< whose changes it gets
    bool has_all_attributes = false;
};

/// One step of a node's fencing, in which all devices must succeed. It is for the node that is
/// named, for those that match the pattern, or for those with the attribute.
struct FencingLevel {
    int index = 1;
    std::vector<std::string> devices = {};
    std::string node = {};
    std::string pattern = {};
    std::string attribute = {};
    std::string value = {};
    std::string id = {};
};

struct ClusterConfiguration {
    NameValues properties;
    std::vector<ResourceDefinition> resources; ///< in the order of the CIB
    std::vector<Colocation> colocations;
    std::vector<Ordering> orderings;
    std::vector<Location> locations;
    /// The attributes in the configuration, by node name. Includes offline nodes.
    std::map<std::string, NameValues, std::less<>> permanent_attributes;
    std::vector<Alert> alerts = {};
    std::vector<FencingLevel> fencing_levels = {};
    std::vector<TicketNeed> ticket_needs = {};

    [[nodiscard]] std::string permanent(std::string_view node, std::string_view name) const
    {
        const auto found = permanent_attributes.find(node);
        return found == permanent_attributes.end() ? std::string() : value_of(found->second, name);
    }
};

struct ClusterView {
    ClusterStatus status;
    ClusterConfiguration configuration;
};

} // namespace mmm::model
