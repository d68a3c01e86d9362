// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/cluster/cib_description.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/cluster/cib_configuration.h"
#include "lib/cluster/xml_document.h"
#include "lib/model/configuration/configuration_in_effect.h"

#include <algorithm>

namespace mmm::cluster {

namespace {

using model::ClusterDescription;
using model::LocationSpec;
using model::OrderedPairs;
using model::ResourceSpec;

/// False when there is more than one plain set: nobody writes rules, references and second sets
/// back. What depends on a rule is left out.
bool read_pairs(const XmlElement& owner, std::string_view set_name, OrderedPairs& into)
{
    const auto sets = owner.children(set_name);
    bool plain = sets.size() <= 1;
    for (const auto& set : sets) {
        if (set.child("rule")) {
            plain = false;
            continue;
        }
        for (const auto& pair : set.children()) {
            if (pair.name() == "nvpair" && pair.attribute("name")) {
                into.emplace_back(pair.text("name"), pair.text("value"));
            } else {
                plain = false;
            }
        }
    }
    return plain;
}

bool knows_children(const XmlElement& element, std::initializer_list<std::string_view> names)
{
    return std::ranges::all_of(element.children(), [&](const auto& child) {
        return std::ranges::contains(names, child.name());
    });
}

bool read_operations(const XmlElement& primitive, ResourceSpec& into)
{
    bool plain = true;
    for (const auto& list : primitive.children("operations")) {
        for (const auto& op : list.children()) {
            into.operations.push_back(
                {.name = op.text("name"),
                 .interval = op.text("interval"),
                 .timeout = op.text("timeout"),
                 .role = op.text("role")});
            plain = plain && op.name() == "op" && op.children().empty() &&
                    !op.attribute("on-fail") && !op.attribute("enabled") &&
                    !op.attribute("start-delay") && !op.attribute("description");
        }
    }
    return plain;
}

std::string agent_name(const XmlElement& primitive)
{
    const auto provider = primitive.text("provider");
    return cat(
        primitive.text("class"),
        provider.empty() ? "" : ":",
        provider,
        ":",
        primitive.text("type"));
}

/// `around` has what is said by the clone and the group.
ResourceSpec
read_primitive(const XmlElement& primitive, ResourceSpec around, const ClusterDescription& all)
{
    auto spec = std::move(around);
    spec.id = primitive.text("id");
    spec.base = primitive.text("template");
    const auto* base = find_template(all, spec.base);
    spec.agent = base == nullptr ? agent_name(primitive) : base->agent;
    const bool parameters = read_pairs(primitive, "instance_attributes", spec.parameters);
    const bool meta = read_pairs(primitive, "meta_attributes", spec.meta);
    const bool operations = read_operations(primitive, spec);
    spec.opaque =
        spec.opaque || !parameters || !meta || !operations || !spec.base.empty() ||
        !knows_children(primitive, {"instance_attributes", "meta_attributes", "operations"});
    return spec;
}

void read_resources(const XmlElement& parent, const ResourceSpec& around, ClusterDescription& into)
{
    for (const auto& child : parent.children()) {
        const auto name = child.name();
        if (name == "primitive") {
            into.resources.push_back(read_primitive(child, around, into));
        } else if (name == "clone" || name == "master" || name == "group") {
            auto inner = around;
            (name == "group" ? inner.group : inner.clone) = child.text("id");
            const bool meta = read_pairs(
                child, "meta_attributes", name == "group" ? inner.group_meta : inner.clone_meta);
            inner.opaque = around.opaque || !meta || name != "clone" ||
                           !knows_children(child, {"primitive", "meta_attributes"});
            read_resources(child, inner, into);
        }
    }
}

std::string role_of(const std::string& role)
{
    // Pacemaker wrote "Master" until 2.1; "Started" stands for any role.
    return role == "Master" ? "Promoted" : (role == "Started" ? "" : role);
}

void read_expressions(const XmlElement& rule, bool inner, std::vector<model::ExpressionSpec>& into)
{
    for (const auto& part : rule.children()) {
        if (part.name() == "expression") {
            into.push_back(
                {.attribute = part.text("attribute"),
                 .operation = part.text("operation"),
                 .value = part.text("value"),
                 .inner = inner});
        } else if (part.name() == "rule") {
            read_expressions(part, true, into);
        }
    }
}

LocationSpec read_location(const XmlElement& element)
{
    LocationSpec spec{
        .id = element.text("id"),
        .resource = element.text("rsc"),
        .score = element.text("score"),
        .node = element.text("node"),
        .role = role_of(element.text("role"))};
    const auto rules = element.children("rule");
    spec.opaque = element.children().size() != rules.size() || rules.size() > 1 ||
                  element.attribute("rsc-pattern").has_value();
    for (const auto& rule : rules) {
        read_expressions(rule, &rule != &rules.front(), spec.expressions);
    }
    if (rules.empty()) {
        return spec;
    }
    const auto& rule = rules.front();
    spec.score = rule.text("score");
    if (rule.attribute("role")) {
        spec.role = role_of(rule.text("role"));
    }
    spec.all = rule.text("boolean-op", "and") == "and";
    spec.limited = rule.child("date_expression").has_value();
    for (const auto& part : rule.children()) {
        spec.opaque = spec.opaque || part.name() != "expression" || part.attribute("type") ||
                      part.attribute("value-source");
    }
    return spec;
}

bool is_symmetrical(const XmlElement& order)
{
    return order.flag("symmetrical", true) && order.text("kind", "Mandatory") != "Serialize";
}

void read_constraints(const XmlElement& constraints, ClusterDescription& into)
{
    for (const auto& element : constraints.children()) {
        if (element.name() == "rsc_location") {
            into.constraints.emplace_back(read_location(element));
        } else if (element.name() == "rsc_colocation" && element.attribute("rsc")) {
            into.constraints.emplace_back(
                model::ColocationSpec{
                    .id = element.text("id"),
                    .resource = element.text("rsc"),
                    .with = element.text("with-rsc"),
                    .with_role = role_of(element.text("with-rsc-role")),
                    .score = element.text("score", "INFINITY")});
        } else if (element.name() == "rsc_ticket" && element.attribute("rsc")) {
            into.constraints.emplace_back(
                model::TicketSpec{
                    .id = element.text("id"),
                    .ticket = element.text("ticket"),
                    .resource = element.text("rsc"),
                    .role = element.text("rsc-role"),
                    .loss_policy = element.text("loss-policy", "stop")});
        } else if (element.name() == "rsc_order" && element.attribute("first")) {
            const auto first_action = element.text("first-action", "start");
            into.constraints.emplace_back(
                model::OrderingSpec{
                    .id = element.text("id"),
                    .first = element.text("first"),
                    .first_action = first_action,
                    .then = element.text("then"),
                    .then_action = element.text("then-action", first_action),
                    .symmetrical = is_symmetrical(element),
                    .optional = element.text("kind") == "Optional"});
        }
    }
}

model::Alert read_alert(const XmlElement& element)
{
    model::Alert alert{element.text("id")};
    OrderedPairs options;
    read_pairs(element, "instance_attributes", options);
    if (const auto* settings = model::find_pair(options, "settings")) {
        alert.settings = *settings;
    }
    for (const auto& recipient : element.children("recipient")) {
        alert.recipients.push_back(recipient.text("value"));
    }
    for (const auto& selection :
         element.child("select").value_or(element).children("select_attributes")) {
        for (const auto& attribute : selection.children("attribute")) {
            alert.attributes.push_back(attribute.text("name"));
        }
        alert.has_all_attributes = alert.attributes.empty();
    }
    return alert;
}

} // namespace

Result<model::ClusterDescription> describe_cib(std::string_view xml)
{
    const auto document = XmlDocument::parse(xml);
    RETURN_IF_ERROR(document);
    const auto found = find_configuration(*document);
    RETURN_IF_ERROR(found);
    const auto& [configuration, resources] = *found;
    ClusterDescription description;
    if (const auto options = configuration.child("crm_config")) {
        read_pairs(*options, "cluster_property_set", description.properties);
    }
    if (const auto defaults = configuration.child("rsc_defaults")) {
        read_pairs(*defaults, "meta_attributes", description.resource_defaults);
    }
    if (const auto nodes = configuration.child("nodes")) {
        for (const auto& node : nodes->children("node")) {
            auto& [name, attributes] = description.node_attributes.emplace_back();
            name = node.text("uname");
            read_pairs(node, "instance_attributes", attributes);
        }
    }
    for (const auto& element : resources.children("template")) {
        description.templates.push_back(read_primitive(element, {}, description));
    }
    read_resources(resources, {}, description);
    if (const auto constraints = configuration.child("constraints")) {
        read_constraints(*constraints, description);
    }
    for (const auto& level : configuration.child("fencing-topology")
                                 .value_or(configuration)
                                 .children("fencing-level")) {
        description.fencing_levels.push_back(
            {parse_number<int>(level.text("index")).value_or(1),
             split(level.text("devices"), ", "),
             level.text("target"),
             level.text("target-pattern"),
             level.text("target-attribute"),
             level.text("target-value"),
             level.text("id")});
    }
    for (const auto& alert :
         configuration.child("alerts").value_or(configuration).children("alert")) {
        if (alert.text("path").ends_with("/mmm_alert")) {
            description.alerts.push_back(read_alert(alert));
        }
    }
    return description;
}

Result<model::ClusterConfiguration> parse_cib(std::string_view xml)
{
    const auto description = describe_cib(xml);
    RETURN_IF_ERROR(description);
    return in_effect(*description);
}

} // namespace mmm::cluster
