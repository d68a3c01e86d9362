// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a cluster's configuration shall say, as plain values: resources, constraints, properties.
// The commands of pcs and crmsh and the XML of the CIB are three ways of writing it. Pure.
#pragma once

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
    /// It says more than can be written (a group, a template, utilization), and must not be
    /// rewritten.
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
    bool optional = false; ///< holds only when both actions are due; else it is mandatory
};

struct ExpressionSpec {
    std::string attribute;
    std::string operation;  ///< "eq", "ne", "defined", "not_defined"
    std::string value = {}; ///< empty for the last two
    bool inner = false;     ///< of a rule within the rule
};

/// A location constraint for one node, or by a rule about node attributes when `expressions` has
/// some.
struct LocationSpec {
    std::string id;
    std::string resource;
    std::string score;
    std::string node = {};
    std::string role = {}; ///< "Promoted", or empty
    bool all = true;       ///< all expressions must hold, or any
    std::vector<ExpressionSpec> expressions = {};
    bool limited = false; ///< it ends, or has ended, at a point in time
    /// It says more than this can tell (dates, rules within rules), so it equals no other one.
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
};

/// nullptr when there is none of that id.
const ResourceSpec* find_template(const ClusterDescription& description, std::string_view id);

const std::string& constraint_id(const ConstraintSpec& constraint);

/// The resource that the constraint is about; of an order the one that is to wait.
const std::string& constrained_resource(const ConstraintSpec& constraint);

/// What the constraint says, in one line and without its id, so that two constraints of the same
/// meaning have the same text.
std::string describe(const ConstraintSpec& constraint);

/// How pcs wants to be told. The words of 0.11 are understood by 0.12 too, with warnings; those of
/// 0.12 fail on 0.11.
enum class PcsForms { of_0_11, of_0_12 };

/// By what `pcs --version` prints; those of 0.11 when that says nothing.
PcsForms pcs_forms(std::string_view version);

/// Shell commands, one a line, that a cluster without these resources is configured with.
std::string pcs_commands(const ClusterDescription& description, PcsForms forms = PcsForms::of_0_11);

/// Lines for "crm configure".
std::string crmsh_commands(const ClusterDescription& description);

/// The elements of the CIB: of one resource or constraint, and of them all as a configuration
/// section.
std::string cib_element(const ResourceSpec& resource);
std::string cib_element(const ConstraintSpec& constraint);
std::string cib_configuration(const ClusterDescription& description);

} // namespace mmm::model
