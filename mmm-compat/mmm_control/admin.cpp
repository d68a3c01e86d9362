// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/admin.h"

#include "lib/base/cat.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/control/admin_plan.h"
#include "mmm-compat/mmm_control/warm_up.h"
#include "mmm-compat/mmm_control/watch.h"

#include <utility>
#include <variant>

namespace mmm::control {

namespace {

using model::AdminPlan;

/// Empty, or why the order could not be given.
std::string give(
    const AdminPlan& plan,
    const model::MmmView& roles,
    ControlCluster& cluster,
    const Limits& limits)
{
    if (plan.pin) {
        const auto moved = cluster.pin(
            {model::pin_id(roles.database), roles.database_clone, {*plan.pin}},
            Deadline::after(limits.read));
        if (!moved) {
            return moved.error().message;
        }
    }
    const auto written = cluster.set_permanent_attribute(
        model::attribute_name("admin", roles.database),
        to_text(plan.order),
        plan.host,
        Deadline::after(limits.read));
    return written ? std::string{} : written.error().message;
}

void log_order(const AdminPlan& plan, const model::MmmView& roles, ControlCluster& cluster)
{
    cluster.log(cat(
        "Admin changed state of '",
        plan.host,
        "' from ",
        to_text(roles.find_host(plan.host)->state),
        plan.order.kind == model::AdminOrder::Kind::offline ? " to ADMIN_OFFLINE" : " to ONLINE",
        " (",
        to_text(cluster.requester()),
        ")"));
}

} // namespace

Reply set_host_state(const CommandLine& line, const CommandContext& context, const Limits& limits)
{
    auto& cluster = context.cluster;
    const auto look = look_at_cluster(cluster, line.cluster, limits);
    if (!look) {
        return blind_reply(look.error());
    }
    const auto& host = line.command->arguments.at(0);
    const auto* target = look->roles.find_host(host);
    if (line.command->verb == Verb::set_online && target != nullptr && !target->running &&
        !look->cluster.configuration.permanent(host, model::attribute_name("mmm-joining"))
             .empty()) {
        return Refused{
            cat("ERROR: Host '",
                host,
                "' has not got the cluster's data yet. Copy it with 'mmm_config apply'.")};
    }
    auto decision = line.command->verb == Verb::set_online
                        ? model::plan_online(look->cluster.status, look->roles, host)
                        : model::plan_offline(look->cluster.status, look->roles, host);
    if (auto reply = reply_instead(decision)) {
        return *std::move(reply);
    }
    const auto& plan = std::get<AdminPlan>(decision);
    if (const auto next = model::next_writer_after(plan, look->roles);
        next && warm_next_writer(context, limits, look->roles, *next)) {
        if (cluster.interrupted() != 0) {
            return interrupted_reply(cluster);
        }
        auto warmed = limits;
        warmed.warm = {};
        return set_host_state(line, context, warmed); // the cluster may have changed meanwhile
    }
    if (const auto failed = give(plan, look->roles, cluster, limits); !failed.empty()) {
        return Refused{model::not_ordered_reply(plan, failed)};
    }
    log_order(plan, look->roles, cluster);
    const auto missing = watch(cluster, limits, [&]() -> std::string {
        const auto now = look_at_cluster(cluster, line.cluster, limits);
        return now ? model::find_missing(plan, now->roles) : now.error().message;
    });
    return missing.empty()
               ? Reply{model::ordered_reply(plan)}
               : Refused{model::not_followed_reply(plan, missing), exit_status(cluster)};
}

} // namespace mmm::control
