// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/findings/possible_steps.h"

#include "lib/base/text.h"
#include "lib/tools/model/control/admin_plan.h"
#include "lib/tools/model/control/forced_promotion.h"
#include "lib/tools/model/control/mode_plan.h"
#include "lib/tools/model/control/move_plan.h"
#include "lib/tools/model/control/restart_plan.h"
#include "lib/tools/model/copies/clone_plan.h"

#include <algorithm>
#include <variant>

namespace mmm::model {

namespace {

/// What to say instead of a command; empty if the command would work.
using Instead = std::optional<std::string>;

Instead postponed(std::string_view action, std::string_view reason)
{
    return formatted("{} later (refused for now: {})", action, reason);
}

template<typename Decision>
Instead postponed_by(const Decision& decision, std::string_view action)
{
    const auto* refusal = std::get_if<std::string>(&decision);
    return refusal == nullptr ? std::nullopt : postponed(action, *refusal);
}

Instead instead_of_set_online(const Observation& seen, const Host& host)
{
    if (host.order.kind == AdminOrder::Kind::online && host.order.since == host.state_since) {
        return formatted("wait for {} to come ONLINE (set_online has already been run)", host.name);
    }
    return postponed_by(
        plan_online(seen.cluster.status, seen.roles, host.name),
        formatted("set {} online", host.name));
}

Instead instead_of_restart(const Observation& seen, const Host& host)
{
    MoveSituation servers;
    servers.writer = seen.roles.writer();
    servers.others = seen.servers;
    const RestartScene scene{seen.cluster, seen.roles, seen.taken_at, acknowledging_hosts(servers)};
    // An unfinished restart continues from where it stopped.
    const auto obstacle =
        is_half_way(standing_mark(scene, host)) ? std::nullopt : obstacle_to_restart(scene, host);
    return obstacle ? postponed(formatted("restart {}", host.name), *obstacle) : std::nullopt;
}

Instead instead_of_switchover(const Observation& seen, const Host& host, bool may_kill)
{
    const auto action = formatted("switch over to {}", host.name);
    const auto role = std::ranges::find_if(seen.roles.roles, &ClusterRole::follows_promoted);
    return role == seen.roles.roles.end()
               ? postponed(action, "no writer role is tied to the promoted database")
               : postponed_by(
                     plan_move(
                         seen.cluster.status, seen.roles, role->name, host.name, false, may_kill),
                     action);
}

Instead instead_of(const std::vector<std::string>& command, const Observation& seen)
{
    const auto verb = command.size() > 1 && command.front() == "mmm_control" ? command[1] : "";
    if (verb == "set_active") {
        return postponed_by(
            plan_mode(seen.cluster, seen.roles, MonitorMode::active), "return to ACTIVE mode");
    }
    const auto* host = seen.roles.find_host(command.back());
    if (host == nullptr) {
        return std::nullopt;
    }
    if (command.front() == "mmm_clone") {
        const auto possible = clone::check_target(seen.cluster, seen.roles, {.to = host->name});
        return possible ? std::nullopt
                        : postponed(formatted("rebuild {}", host->name), possible.error().message);
    }
    if (verb == "set_online") {
        return instead_of_set_online(seen, *host);
    }
    if (verb == "restart") {
        return instead_of_restart(seen, *host);
    }
    if (verb == "switchover" || verb == "move_role") {
        return instead_of_switchover(seen, *host, contains(command, "--now"));
    }
    return verb == "promote"
               ? postponed_by(
                     judge_forced_promotion(seen.cluster.status, seen.roles, host->name),
                     formatted("promote {}", host->name))
               : std::nullopt;
}

} // namespace

NextStep as_far_as_possible(NextStep step, const Observation& seen)
{
    for (auto& part : step.parts) {
        const bool is_offered = !part.command.empty() && (part.is_advised || !part.prose.empty());
        if (const auto instead = is_offered ? instead_of(part.command, seen) : std::nullopt) {
            part = {.prose = part.is_advised ? *instead : ""};
        }
    }
    return step;
}

} // namespace mmm::model
