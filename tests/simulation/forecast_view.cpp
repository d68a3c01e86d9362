// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/forecast_view.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <array>
#include <utility>

namespace simulation {

namespace {

using mmm::model::InstanceRole;

/// The servers' answers, without what the agent has added from the hosts' reports.
std::vector<mmm::model::HostFacts> bare_answers(const mmm::model::PromotionInputs& inputs)
{
    auto answers = inputs.peers;
    answers.push_back(inputs.self);
    for (auto& answer : answers) {
        answer.quarantined = false;
        answer.bystander.clear();
    }
    return answers;
}

mmm::model::ResourceInstance database_on(const std::string& node, InstanceRole role)
{
    mmm::model::ResourceInstance instance;
    instance.id = world().rules.resource;
    instance.agent = "ocf:mmm:mysql";
    instance.role = role;
    instance.nodes = {node};
    return instance;
}

/// The attributes are those of the attribute daemons, without the delay of their dampening.
mmm::model::ClusterView view_without_instances(const ToldValues& told)
{
    mmm::model::ClusterView view;
    auto& database = view.configuration.resources.emplace_back();
    database.id = world().rules.resource;
    database.clone = database.id + "-clone";
    database.agent = "ocf:mmm:mysql";
    database.parameters = world().rules.parameters;
    for (const auto& host : world().hosts) {
        if (host->is_removed) {
            continue;
        }
        auto& node = view.status.nodes.emplace_back();
        node.name = host->name;
        node.online = world().pacemaker.is_member(*host);
        node.attributes[world().attribute("address")] = host->address;
        for (const auto what : std::to_array<mmm::model::Stored>(
                 {"state", "reason", "why", "unproven", "bystander"})) {
            node.attributes[world().attribute(what)] = told.of(what, node.name);
        }
        for (const auto& [name, values] : told.permanent) {
            view.configuration.permanent_attributes[node.name][name] = values.at(node.name);
        }
    }
    return view;
}

} // namespace

ToldValues ToldValues::now()
{
    using mmm::model::Stored;
    const auto& attributes = world().attributes;
    ToldValues told;
    for (const auto what : std::to_array<Stored>(
             {"state",
              "reason",
              "why",
              "unproven",
              "bystander",
              "notes",
              "current",
              "opened",
              "closed"})) {
        const auto name = world().attribute(what);
        auto& values = told.attributes[name];
        for (const auto& [node, text] : attributes.of_all(name)) {
            values[node] = mmm::decode_from_pacemaker(text);
        }
    }
    for (const auto what : std::to_array<Stored>({"writer", "gone", "back", "continue"})) {
        const auto name = world().attribute(what);
        for (const auto& host : world().hosts) {
            told.permanent[name][host->name] =
                mmm::decode_from_pacemaker(attributes.permanent(host->name, name));
        }
    }
    told.epoch = {
        mmm::parse_number<std::int64_t>(attributes.admin_epoch()).value_or(0),
        mmm::model::value_of(attributes.properties(), "mmm-epoch"),
        mmm::model::value_of(attributes.properties(), world().attribute("mmm-term-R"))};
    return told;
}

const ToldValues::ByNode& ToldValues::of_all(mmm::model::Stored what) const
{
    return attributes.at(world().attribute(what));
}

std::string ToldValues::of(mmm::model::Stored what, const std::string& node) const
{
    return mmm::model::value_of(of_all(what), node);
}

mmm::model::LossForecast forecast_promotion(
    const ToldValues& told,
    const std::vector<std::string>& demoted,
    const mmm::model::PromotionInputs& inputs)
{
    mmm::model::LossSituation now;
    now.cluster = view_without_instances(told);
    now.servers = bare_answers(inputs);
    for (const auto& server : now.servers) {
        // The forecast is that from before the transition, when this host was still the writer. A
        // host whose promotion was refused is demoted too, but has no closing.
        const bool is_writer = mmm::contains(demoted, server.name) && inputs.rules.closed &&
                               inputs.rules.record->writer == server.name &&
                               server.name != inputs.self.name;
        if (server.facts) {
            now.cluster.status.instances.push_back(database_on(
                server.name, is_writer ? InstanceRole::promoted : InstanceRole::unpromoted));
        }
    }
    auto roles = mmm::model::view_roles(now.cluster, "");
    if (!roles) {
        world().give_up(roles.error().message);
    }
    now.roles = *std::move(roles);
    now.unlisted = mmm::model::UnlistedValues{
        .epoch = told.epoch,
        .notes = told.of_all("notes"),
        .current = told.of_all("current"),
        .opened = told.of_all("opened"),
        .closed = told.of_all("closed")};
    const mmm::model::Schedule schedule{
        .fenced = {}, .instances = {database_on(inputs.self.name, InstanceRole::promoted)}};
    return mmm::model::forecast_loss(
        now, {}, schedule, [](std::int64_t time) { return mmm::cat(time); });
}

} // namespace simulation
