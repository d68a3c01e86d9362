// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A cluster's configuration as plain values: resources, constraints, properties. Pure.
#pragma once

#include "lib/model/cluster/cluster_view.h"

#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace mmm::model {

/// Names and values in the order in which they are written.
using OrderedPairs = std::vector<std::pair<std::string, std::string>>;

/// nullptr when there is none of that name.
const std::string* find_pair(const OrderedPairs& pairs, std::string_view name);
void set_pair(OrderedPairs& pairs, std::string_view name, std::string value);

struct OperationSpec {
    std::string name;
    std::string interval;
    std::string timeout;
    std::string role = {};

    bool operator==(const OperationSpec&) const = default;
};

/// A primitive, and the clone or group around it if there is one.
struct ResourceSpec {
    std::string id;
    std::string agent; ///< "ocf:mmm:mysql"
    OrderedPairs parameters = {};
    OrderedPairs meta = {};
    std::vector<OperationSpec> operations = {};
    std::string clone = {}; ///< id of the clone; empty for none
    OrderedPairs clone_meta = {};

    // Only read, never written.
    std::string group = {}; ///< id of the group; empty for none
    OrderedPairs group_meta = {};
    std::string base = {}; ///< id of its template; empty for none
    /// True if the resource uses features that we cannot write (a group, a template, utilization).
    /// It must not be rewritten.
    bool opaque = false;

    /// The id that constraints name.
    [[nodiscard]] const std::string& outer_id() const { return clone.empty() ? id : clone; }
};

struct ColocationSpec {
    std::string id;
    std::string resource;
    std::string with;
    std::string with_role; ///< "Promoted", or empty
    std::string score = "INFINITY";
};

/// In one direction only unless symmetrical.
struct OrderingSpec {
    std::string id;
    std::string first;
    std::string first_action;
    std::string then;
    std::string then_action;
    bool symmetrical = false;
    bool optional = false; ///< true: applies only when both actions are due; false: mandatory
};

struct ExpressionSpec {
    std::string attribute;
    std::string operation;  ///< "eq", "ne", "defined", "not_defined"
    std::string value = {}; ///< empty for the last two
    bool inner = false;     ///< belongs to a nested rule
};

/// A location constraint: for one node, or a rule about node attributes if there are `expressions`.
struct LocationSpec {
    std::string id;
    std::string resource;
    std::string score;
    std::string node = {};
    std::string role = {}; ///< "Promoted", or empty
    bool all = true;       ///< true: all expressions must hold; false: any one
    std::vector<ExpressionSpec> expressions = {};
    bool limited = false; ///< has an end time, past or future
    /// True if it uses features that this struct cannot express (dates, nested rules). It then
    /// equals no other constraint.
    bool opaque = false;
};

/// The resource has that role only while the cluster has the ticket.
struct TicketSpec {
    std::string id;
    std::string ticket;
    std::string resource;
    std::string role = "Promoted";
    std::string loss_policy = "demote";
};

using ConstraintSpec = std::variant<ColocationSpec, OrderingSpec, LocationSpec, TicketSpec>;

struct ClusterDescription {
    OrderedPairs properties;
    std::vector<ResourceSpec> resources;
    std::vector<ConstraintSpec> constraints;

    // Only read, never written.
    std::vector<ResourceSpec> templates = {};
    OrderedPairs resource_defaults = {};
    std::vector<std::pair<std::string, OrderedPairs>> node_attributes = {}; ///< by name of node
    std::vector<Alert> alerts = {};
    std::vector<FencingLevel> fencing_levels = {};
};

/// nullptr when there is none of that id.
const ResourceSpec* find_template(const ClusterDescription& description, std::string_view id);

const std::string& constraint_id(const ConstraintSpec& constraint);

/// The resource that the constraint is about. For an order constraint, the one that waits.
const std::string& constrained_resource(const ConstraintSpec& constraint);

/// What the constraint says, in one line and without its id, so that two constraints of the same
/// meaning have the same text.
std::string describe(const ConstraintSpec& constraint);

} // namespace mmm::model
