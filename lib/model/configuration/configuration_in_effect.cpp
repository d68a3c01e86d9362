// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/configuration/configuration_in_effect.h"

#include "lib/base/foreign_text.h"
#include "lib/base/text.h"

#include <algorithm>

namespace mmm::model {

namespace {

constexpr std::string_view node_name = "#uname";

/// What is there already wins, as it does in Pacemaker.
void add(const OrderedPairs& pairs, NameValues& into)
{
    for (const auto& [name, value] : pairs) {
        into.try_emplace(name, value);
    }
}

ResourceDefinition resource_in_effect(const ResourceSpec& spec, const ClusterDescription& all)
{
    ResourceDefinition resource;
    resource.id = spec.id;
    resource.agent = spec.agent;
    resource.clone = spec.clone;
    resource.group = spec.group;
    add(spec.parameters, resource.parameters);
    add(spec.meta, resource.meta);
    if (const auto* base = find_template(all, spec.base)) {
        add(base->parameters, resource.parameters);
        add(base->meta, resource.meta);
    }
    add(spec.clone_meta, resource.meta);
    add(spec.group_meta, resource.meta);
    add(all.resource_defaults, resource.meta);
    return resource;
}

bool is_positive(std::string_view score)
{
    return score == "INFINITY" || score == "+INFINITY" || parse_number<int>(score).value_or(0) > 0;
}

bool is_always(std::string_view score)
{
    return score == "INFINITY" || score == "+INFINITY" ||
           parse_number<int>(score).value_or(0) >= 1000000;
}

bool is_never(std::string_view score)
{
    return score == "-INFINITY" || parse_number<int>(score).value_or(0) <= -1000000;
}

/// The names in the rule's expressions "#uname OPERATION name".
std::vector<std::string> nodes_named(const LocationSpec& spec, std::string_view operation)
{
    std::vector<std::string> names;
    for (const auto& expression : spec.expressions) {
        if (expression.attribute == node_name && expression.operation == operation &&
            !expression.inner) {
            names.push_back(expression.value);
        }
    }
    return names;
}

Location location_in_effect(const LocationSpec& spec)
{
    Location location{
        .id = spec.id,
        .resource = spec.resource,
        .node = spec.node,
        .never = !spec.node.empty() && is_never(spec.score),
        .any_role = spec.role.empty(),
        .preferred = is_positive(spec.score),
        .limited = spec.limited};
    // Other conditions may stand beside the node's name.
    if (auto nodes = nodes_named(spec, "eq"); spec.all && nodes.size() == 1) {
        location.node = std::move(nodes.front());
    }
    if (auto nodes = nodes_named(spec, "ne"); spec.all && !spec.opaque && is_never(spec.score) &&
                                              nodes.size() == spec.expressions.size()) {
        location.only_nodes = std::move(nodes);
    }
    for (const auto& expression : spec.expressions) {
        if (expression.attribute != node_name) {
            location.attributes.push_back(expression.attribute);
        }
    }
    return location;
}

} // namespace

ClusterConfiguration in_effect(const ClusterDescription& description)
{
    ClusterConfiguration result;
    result.alerts = description.alerts;
    result.fencing_levels = description.fencing_levels;
    add(description.properties, result.properties);
    for (const auto& spec : description.resources) {
        result.resources.push_back(resource_in_effect(spec, description));
    }
    for (const auto& constraint : description.constraints) {
        if (const auto* colocation = std::get_if<ColocationSpec>(&constraint)) {
            result.colocations.push_back(
                {.resource = colocation->resource,
                 .with = colocation->with,
                 .with_promoted = colocation->with_role == "Promoted",
                 .together = is_positive(colocation->score),
                 .advisory = !is_always(colocation->score),
                 .id = colocation->id});
        } else if (const auto* need = std::get_if<TicketSpec>(&constraint)) {
            result.ticket_needs.push_back({need->id, need->ticket, need->resource});
        } else if (const auto* order = std::get_if<OrderingSpec>(&constraint)) {
            result.orderings.push_back(
                {order->id,
                 order->first,
                 order->first_action,
                 order->then,
                 order->then_action,
                 !order->optional});
        } else if (const auto* location = std::get_if<LocationSpec>(&constraint)) {
            result.locations.push_back(location_in_effect(*location));
        }
    }
    for (const auto& [node, attributes] : description.node_attributes) {
        add(attributes, result.permanent_attributes[node]);
        for (auto& [name, value] : result.permanent_attributes[node]) {
            value = decode_from_pacemaker(value);
        }
    }
    return result;
}

} // namespace mmm::model
