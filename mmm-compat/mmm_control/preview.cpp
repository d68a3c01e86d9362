// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/preview.h"

#include "lib/base/cat.h"
#include "lib/tools/model/control/move_preview.h"

#include <utility>
#include <variant>

namespace mmm::control {

Reply plan_move_role(const CommandLine& line, const CommandContext& context, const Limits& limits)
{
    const auto look = look_at_cluster(context.cluster, line.cluster, limits);
    if (!look) {
        return blind_reply(look.error());
    }
    const auto& arguments = line.command->arguments;
    const auto& role = arguments.at(0);
    const auto& host = arguments.at(1);
    auto decision = model::plan_move(look->cluster.status, look->roles, role, host);
    if (auto* sentence = std::get_if<std::string>(&decision)) {
        return Reply{std::move(*sentence)};
    }
    const auto& plan = std::get<model::MovePlan>(decision);
    const auto heading =
        cat("Plan: move role '",
            role,
            "' from '",
            plan.from,
            "' to '",
            host,
            "'. Nothing is changed.\n");
    if (plan.kind != model::MovePlan::Kind::writer) {
        return Reply{cat(heading, "the cluster moves the addresses; no server is concerned\n")};
    }
    const auto situation = context.servers.observe_move(
        look->cluster, look->roles, plan, Deadline::after(limits.servers));
    if (!situation) {
        const auto versions = model::describe_followers(
            model::sort_followers(model::series_of_hosts(look->roles), host));
        return Reply{
            cat(heading,
                versions.empty() ? "" : cat("versions:\n  ", join(versions, "\n  "), "\n"),
                "the cluster has nothing against it\nnot known: the servers were not asked: ",
                situation.error().message,
                "\n")};
    }
    return Reply{cat(heading, model::render_preview(plan, *situation))};
}

} // namespace mmm::control
