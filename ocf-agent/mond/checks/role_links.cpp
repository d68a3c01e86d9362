// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/checks/role_links.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/cluster/cib_description.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/cluster/mmm_view.h"
#include "lib/model/configuration/configuration_in_effect.h"
#include "lib/node/agent_state.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/vip/readiness.h"

#include <algorithm>
#include <utility>

namespace mmm::mond {

namespace {

using LinkState = vip::Readiness::State;

/// A restart of the network is over by then.
constexpr std::int64_t link_is_lost_after_ms = 5000;
/// By then a monitor has noted an address that an older version has added.
constexpr std::int64_t address_is_stray_after_ms = 12000;

model::Doubt doubt_of_link(const std::string& resource, const vip::Readiness& readiness)
{
    if (readiness.state == LinkState::unknown) {
        return model::unchecked(
            cat("whether this host has a link for the address of ", resource),
            {Errc::internal, readiness.why},
            "mend that before a failover needs the link");
    }
    return {
        model::Trouble::unfit,
        cat("cannot take the address of ", resource, " (", readiness.why, ")"),
        "repair this host's network"};
}

void let_start_again(const ocf::Call& call, const std::string& resource)
{
    constexpr std::chrono::seconds budget{8};
    log::notice(cat("this host's network can carry the address of ", resource, " again"));
    log::failure(
        cluster::PacemakerTools().clean_up_resource(
            {.resource = resource, .node = call.environment.node}, call.deadline.within(budget)));
}

} // namespace

model::Checked RoleLinks::run(const ocf::Call& call)
{
    const auto& node = call.environment.node;
    const bool is_candidate = settings_.is_master(node) &&
                              mysql::read_agent_state(settings_.resource).role.writer != node;
    read_resources();
    const auto now = uptime_ms();
    const auto unready_before = std::exchange(unready_, {});
    const auto strays_before = std::exchange(strays_, {});
    const auto lasted = [now](const auto& before, auto& current, const std::string& name) {
        const auto found = before.find(name);
        return now - (current[name] = found == before.end() ? now : found->second);
    };
    std::vector<model::Doubt> doubts;
    for (const auto& resource : resources_) {
        auto readiness = vip::look_at_readiness(resource.parameters);
        if (readiness.state == LinkState::no_place && resource.may_have_rules) {
            continue;
        }
        if (readiness.state == LinkState::ready) {
            if (unready_before.contains(resource.id)) {
                let_start_again(call, resource.id);
            }
        } else if (
            lasted(unready_before, unready_, resource.id) >= link_is_lost_after_ms &&
            resource.is_writers && is_candidate) {
            doubts.push_back(doubt_of_link(resource.id, readiness));
        }
        for (const auto& address : readiness.strays) {
            if (resource.is_ours &&
                lasted(strays_before, strays_, address) >= address_is_stray_after_ms) {
                doubts.push_back(
                    {model::Trouble::stray,
                     cat("has the address ", address, ", which the cluster has not put there"),
                     {},
                     address});
            }
        }
    }
    return {doubts};
}

std::vector<std::string> RoleLinks::addresses(bool of_writer) const
{
    std::vector<std::string> found;
    for (const auto& resource : resources_) {
        if (resource.is_writers != of_writer) {
            continue;
        }
        for (const auto& word : split(model::value_of(resource.parameters, "ip"), ", \t\r\n")) {
            found.push_back(word.substr(0, word.find('/')));
        }
    }
    return found;
}

/// What cannot be read leaves the last list in force.
void RoleLinks::read_resources()
{
    const auto stamp = mysql::configuration_stamp();
    if (stamp == configuration_) {
        return;
    }
    const auto described = cluster::describe_cib(read_whole_file(mysql::configuration_file));
    if (!described) {
        return;
    }
    configuration_ = stamp;
    model::ClusterView view;
    view.configuration = model::in_effect(*described);
    const auto roles = model::view_roles(view, settings_.resource).value_or({}).roles;
    resources_.clear();
    for (const auto& each : view.configuration.resources) {
        const auto role = std::ranges::find_if(
            roles, [&](const model::ClusterRole& one) { return one.has_resource(each.id); });
        const bool is_ours = each.agent == "ocf:mmm:vip";
        if (role == roles.end() || (!is_ours && each.agent != "ocf:heartbeat:IPaddr2")) {
            continue;
        }
        const auto spec =
            std::ranges::find(described->resources, each.id, &model::ResourceSpec::id);
        resources_.push_back(
            {.id = each.id,
             .parameters = each.parameters,
             .is_writers = role->follows_promoted,
             .is_ours = is_ours,
             .may_have_rules = spec != described->resources.end() && spec->opaque &&
                               !each.parameters.contains("nic")});
    }
}

} // namespace mmm::mond
