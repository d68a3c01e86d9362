// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/cluster/without_replica.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/host/voters.h"
#include "lib/model/stored/stored_state.h"
#include "lib/model/term/terms.h"

namespace mmm::model {

WithoutReplicaView view_without_replica(const ClusterView& view, const ResourceDefinition& database)
{
    const auto parameter = [&](std::string_view name) {
        return value_of(database.parameters, name);
    };
    const auto permanent = [&](Stored what, const std::string& node) {
        return view.configuration.permanent(node, attribute_name(what, database.id));
    };
    constexpr std::string_view separators = ", \t\r\n";
    const auto voters = split(parameter("voters"), separators);
    auto bystanders = split(parameter("bystanders"), separators);
    std::vector<std::string> nodes;
    for (const auto& node : view.status.nodes) {
        if (node.member) {
            nodes.push_back(node.name);
        }
        if (!value_of(node.attributes, attribute_name("bystander", database.id)).empty()) {
            bystanders.push_back(node.name);
        }
    }
    const auto durability = parameter("durability");
    const auto without_replica = parameter("without_replica");
    const DurabilityParameters set{durability, without_replica};
    WithoutReplicaView seen;
    seen.durability = set.wanted();
    seen.is_durability_default = durability.empty();
    seen.is_set = set.continue_with(count_acknowledging_hosts(
        nodes, voters, split(parameter("masters"), separators), bystanders));
    Terms terms;
    for (const auto& node : view.status.nodes) {
        if (seen.is_set && node.member && !contains(voters, node.name) &&
            permanent("continue", node.name).empty()) {
            seen.unconfirmed.push_back(node.name);
        }
        if (auto record = WriterRecord::parse(permanent("writer", node.name))) {
            terms.recorded.push_back(*std::move(record));
        }
    }
    const auto last = terms.last();
    seen.is_still_available =
        seen.is_durability_default && last && last->durability == Durability::available;
    if (last && last->is_alone()) {
        seen.alone = last->writer;
        seen.alone_since = last->alone_since;
    }
    return seen;
}

std::string describe_only_copy(const std::string& writer)
{
    return cat(
        "the latest commits have only one copy: ",
        writer,
        " has committed without a replica, and no other host takes over without its data");
}

} // namespace mmm::model
