// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/modes.h"

#include "lib/base/cat.h"
#include "lib/model/host/admin_order.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/control/mode_plan.h"
#include "mmm-compat/mmm_control/move_role.h"
#include "mmm-compat/mmm_control/watch.h"

#include <optional>
#include <utility>
#include <variant>

namespace mmm::control {

namespace {

using model::ModePlan;
using model::MonitorMode;

MonitorMode wanted_by(Verb verb)
{
    return verb == Verb::set_passive  ? MonitorMode::passive
           : verb == Verb::set_manual ? MonitorMode::manual
                                      : MonitorMode::active;
}

class Switch {
public:
    Switch(
        const CommandContext& context, const Limits& limits, std::string name, MonitorMode wanted)
        : context_(context)
        , cluster_(context.cluster)
        , limits_(limits)
        , name_(std::move(name))
        , wanted_(wanted)
    {
    }

    Reply run()
    {
        auto look = look_at_cluster(cluster_, name_, limits_);
        if (!look) {
            return blind_reply(look.error());
        }
        look_ = std::move(*look);
        const auto before = std::string(to_text(look_.roles.mode));
        auto decision = model::plan_mode(look_.cluster, look_.roles, wanted_);
        if (auto reply = reply_instead(decision)) {
            return *std::move(reply);
        }
        const auto& plan = std::get<ModePlan>(decision);
        auto missing = apply(plan);
        if (missing.empty()) {
            missing = watch(cluster_, limits_, [this, &plan] { return look_again(plan); });
        }
        if (!missing.empty()) {
            return Refused{model::not_switched_reply(wanted_, missing), exit_status(cluster_)};
        }
        log(before);
        return move_all(plan);
    }

private:
    [[nodiscard]] Deadline soon() const { return Deadline::after(limits_.read); }

    /// Empty, or what could not be done.
    std::string apply(const ModePlan& plan)
    {
        const auto& roles = look_.roles;
        Result<> done;
        if (plan.pin) {
            done = cluster_.pin(
                {model::pin_id(roles.database), roles.database_clone, *plan.pin}, soon());
        }
        for (const auto& change : plan.changes) {
            done = done ? cluster_.set_option(
                              change.resource,
                              std::string(model::is_managed_option),
                              change.managed ? "" : "false",
                              soon())
                        : std::move(done);
        }
        for (const auto& order : plan.orders) {
            done =
                done ? cluster_.set_permanent_attribute(
                           model::attribute_name("admin", roles.database),
                           to_text(model::AdminOrder{model::AdminOrder::Kind::online, order.since}),
                           order.host,
                           soon())
                     : std::move(done);
        }
        return done ? std::string{} : done.error().message;
    }

    /// What is left to do may be more than what was seen: a primitive and the clone around it may
    /// both be unmanaged, and only one of them shows.
    std::string look_again(const ModePlan& plan)
    {
        auto look = look_at_cluster(cluster_, name_, limits_);
        if (!look) {
            return look.error().message;
        }
        look_ = std::move(*look);
        auto missing = model::find_missing(plan, look_.cluster, look_.roles);
        if (missing.empty()) {
            return missing;
        }
        auto rest = model::plan_mode(look_.cluster, look_.roles, wanted_);
        if (auto* more = std::get_if<ModePlan>(&rest); more != nullptr && !more->changes.empty()) {
            ModePlan changes;
            changes.changes = std::move(more->changes);
            const auto failed = apply(changes);
            return failed.empty() ? missing : failed;
        }
        return missing;
    }

    void log(const std::string& before)
    {
        cluster_.log(
            cat("Admin changed mode from '",
                before,
                "' to '",
                std::string(to_text(look_.roles.mode)),
                "' (",
                to_text(cluster_.requester()),
                ")"));
    }

    /// What set_ip had put elsewhere goes there now, once; where it does not, the reply says so.
    Reply move_all(const ModePlan& plan)
    {
        Reply reply{model::switched_reply(wanted_)};
        for (const auto& move : plan.moves) {
            auto told = move_role_to(name_, context_, limits_, move.role, move.host);
            const auto* role = look_.roles.find_role(move.role);
            const auto forgotten = cluster_.set_option(
                role == nullptr ? move.role : role->resource,
                std::string(model::set_host_option),
                "",
                soon());
            if (told.is_refusal) {
                reply.output = model::switched_without_move_reply(wanted_, told.output);
                reply.exit_status = told.exit_status;
                reply.is_refusal = true;
            }
            reply.error = forgotten ? told.error : forgotten.error().message;
        }
        return reply;
    }

    const CommandContext& context_;
    ControlCluster& cluster_;
    Limits limits_;
    std::string name_;
    MonitorMode wanted_;
    ClusterLook look_;
};

} // namespace

Reply switch_mode(const CommandLine& line, const CommandContext& context, const Limits& limits)
{
    return Switch(context, limits, line.cluster, wanted_by(line.command->verb)).run();
}

Reply set_ip(const CommandLine& line, ControlCluster& cluster, const Limits& limits)
{
    const auto look = look_at_cluster(cluster, line.cluster, limits);
    if (!look) {
        return blind_reply(look.error());
    }
    const auto& arguments = line.command->arguments;
    auto decision =
        model::plan_ip(look->cluster.status, look->roles, arguments.at(0), arguments.at(1));
    if (auto reply = reply_instead(decision)) {
        return *std::move(reply);
    }
    const auto& plan = std::get<model::IpPlan>(decision);
    const auto done = cluster.set_option(
        plan.resource,
        std::string(model::set_host_option),
        plan.host,
        Deadline::after(limits.read));
    return done ? Reply{model::set_reply(plan.role, plan.address, arguments.at(1))}
                : Refused{model::not_set_reply(
                      plan.role, plan.address, arguments.at(1), done.error().message)};
}

} // namespace mmm::control
