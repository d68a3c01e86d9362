// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/remembered_rules.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/promotion/stored_inputs.h"
#include "lib/model/term/final_position.h"

#include <array>
#include <limits>
#include <utility>

namespace mmm::model {

namespace {

StoredValues set_up_of(const ClusterView& view, const MmmView& roles)
{
    constexpr std::string_view separators = ", \t\r\n";
    const auto parameter = [&](std::string_view name) {
        return value_of(roles.definition.parameters, name);
    };
    StoredValues stored{
        .resource = roles.database,
        .durability = roles.without_replica.durability,
        .is_durability_default = roles.without_replica.is_durability_default,
        .continues_alone = roles.without_replica.is_set,
        .masters = split(parameter("masters"), separators),
        .voters = split(parameter("voters"), separators)};
    for (const auto& node : view.status.nodes) {
        if (node.member) {
            stored.nodes.push_back(node.name);
        }
    }
    NameValues addresses;
    for (const auto& host : roles.hosts) {
        addresses[host.name] = host.address;
        if (host.running) {
            stored.running.push_back(host.name);
        }
    }
    stored.attributes.add({"address"}, std::move(addresses));
    stored.attributes.add({"accept-loss"}, {});
    return stored;
}

/// Pacemaker drops all but the permanent attributes of a node that leaves.
NameValues without_lost(NameValues texts, const std::vector<std::string>& lost)
{
    std::erase_if(texts, [&](const auto& text) { return contains(lost, text.first); });
    return texts;
}

NameValues permanent_of_all(const ClusterConfiguration& configuration, const std::string& name)
{
    NameValues texts;
    for (const auto& [node, attributes] : configuration.permanent_attributes) {
        texts[node] = value_of(attributes, name);
    }
    return texts;
}

Result<>
add_records(const std::string& name, const NameValues& texts, std::vector<WriterRecord>& to)
{
    for (const auto& [node, text] : texts) {
        if (auto record = WriterRecord::parse(text)) {
            to.push_back(*std::move(record));
        } else if (!text.empty()) {
            return std::move(record).error().during(cat("the node attribute ", name, " of ", node));
        }
    }
    return {};
}

Result<>
add_configuration(const ClusterConfiguration& configuration, bool has_source, StoredValues& stored)
{
    const auto name = [&](Stored what) { return attribute_name(what, stored.resource); };
    for (const auto what :
         std::to_array<Stored>({"gone", "back", "continue", "compared", "crashed"})) {
        stored.attributes.add({what}, permanent_of_all(configuration, name(what)));
    }
    const auto add = [&](Stored what) {
        return add_records(
            name(what), permanent_of_all(configuration, name(what)), stored.terms.recorded);
    };
    RETURN_IF_ERROR(add("writer"));
    return has_source ? add("standby") : Result<>();
}

void add_status(
    const ClusterStatus& status, const std::vector<std::string>& lost, StoredValues& stored)
{
    for (const auto what :
         std::to_array<Stored>({"state", "reason", "why", "unproven", "bystander"})) {
        NameValues texts;
        for (const auto& node : status.nodes) {
            texts[node.name] = value_of(node.attributes, attribute_name(what, stored.resource));
        }
        stored.attributes.add({what}, without_lost(std::move(texts), lost));
    }
}

Result<> add_unlisted(
    const UnlistedValues& unlisted, const std::vector<std::string>& lost, StoredValues& stored)
{
    stored.epoch = unlisted.epoch;
    stored.attributes.add({"notes"}, without_lost(unlisted.notes, lost));
    stored.attributes.add({"current"}, without_lost(unlisted.current, lost));
    stored.attributes.add({"closed"}, without_lost(unlisted.closed, lost));
    return add_records(
        attribute_name("opened", stored.resource),
        without_lost(unlisted.opened, lost),
        stored.terms.told);
}

/// As the demotion would leave the writer, and what it would tell the other hosts.
void demote_in_advance(HostFacts& writer, StoredValues& stored)
{
    writer.facts->read_only = true;
    const Closing closing{writer.facts->executed, std::numeric_limits<std::int64_t>::max()};
    stored.attributes.add({"closed", writer.name}, {{writer.name, closing.to_text()}});
    stored.demoted = {writer.name};
}

} // namespace

PromotionInputs foresee_inputs(
    const ClusterView& view,
    const MmmView& roles,
    const Result<UnlistedValues>& unlisted,
    HostFacts candidate,
    std::vector<HostFacts> peers,
    const std::vector<std::string>& lost)
{
    auto stored = set_up_of(view, roles);
    add_status(view.status, lost, stored);
    const auto source = value_of(roles.definition.parameters, "source");
    const bool is_newer = unlisted && unlisted->newer_configuration;
    const auto configured = add_configuration(
        is_newer ? *unlisted->newer_configuration : view.configuration, !source.empty(), stored);
    const auto told = unlisted ? add_unlisted(*unlisted, lost, stored) : unlisted.error();
    for (auto& peer : peers) {
        if (peer.facts && peer.name == roles.writer()) {
            demote_in_advance(peer, stored);
        }
    }
    auto inputs = make_promotion_inputs(stored, std::move(candidate), std::move(peers)).inputs;
    // As in the agent, a plan that the first inputs allow is not questioned again.
    if (inputs.self.facts &&
        decide_promotion(inputs, {}, false, 0).next == PromotionChoice::Next::ask_more) {
        inputs = complete_promotion_inputs(stored.resource, stored.attributes, inputs, 0).inputs;
    }
    const auto& last = inputs.rules.record;
    if (!configured || !told) {
        inputs.unread_memory = (configured ? told : configured).error().message;
    } else if (last ? is_outside(last->writer) : !source.empty()) {
        inputs.unread_memory = "the last writer is the external source, which was not queried";
    }
    return inputs;
}

} // namespace mmm::model
