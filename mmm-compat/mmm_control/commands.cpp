// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/commands.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"
#include "mmm-compat/mmm_control/accept_loss.h"
#include "mmm-compat/mmm_control/admin.h"
#include "mmm-compat/mmm_control/bug_report.h"
#include "mmm-compat/mmm_control/compare.h"
#include "mmm-compat/mmm_control/drill.h"
#include "mmm-compat/mmm_control/history.h"
#include "mmm-compat/mmm_control/json_replies.h"
#include "mmm-compat/mmm_control/modes.h"
#include "mmm-compat/mmm_control/move_role.h"
#include "mmm-compat/mmm_control/plan_lose.h"
#include "mmm-compat/mmm_control/preview.h"
#include "mmm-compat/mmm_control/quarantine.h"
#include "mmm-compat/mmm_control/restart.h"
#include "mmm-compat/mmm_control/status.h"
#include "mmm-compat/mmm_control/switchover.h"
#include "mmm-compat/mmm_control/watch.h"
#include "mmm-compat/mmm_control/why.h"

#include <utility>

namespace mmm::control {

namespace {

Reply ping(const Command& command, ControlCluster& cluster, const Limits& limits)
{
    const auto status = cluster.read_status(Deadline::after(limits.read));
    if (!status) {
        return blind_reply(status.error());
    }
    return Reply{command.json ? ping_json() : std::string(pinged_reply)};
}

std::string argument(const Command& command, std::size_t index)
{
    return index < command.arguments.size() ? command.arguments[index] : "all";
}

Reply answer(
    const CommandLine& line,
    ControlCluster& cluster,
    const Limits& limits,
    Reply (*reply)(const ClusterLook&, const Command&))
{
    const auto look = look_at_cluster(cluster, line.cluster, limits);
    return look ? reply(*look, *line.command) : blind_reply(look.error());
}

Reply show(const ClusterLook& look, const Command& command)
{
    const auto warnings = model::warnings_of_show(look.cluster, look.roles);
    return {command.json ? show_json(look.roles, warnings) : show_reply(look.roles, warnings)};
}

Reply mode(const ClusterLook& look, const Command& command)
{
    return {command.json ? mode_json(look.roles) : std::string(to_text(look.roles.mode))};
}

Reply checks(const ClusterLook& look, const Command& command)
{
    auto reply = checks_reply(look.roles, argument(command, 0), argument(command, 1));
    return command.json && !reply.is_refusal
               ? Reply{checks_json(look.roles, argument(command, 0), argument(command, 1))}
               : reply;
}

/// Whenever the picture has changed, it is shown anew.
Reply watch_show(const CommandLine& line, const CommandContext& context, const Limits& limits)
{
    std::string shown;
    while (context.cluster.interrupted() == 0) {
        auto reply = answer(line, context.cluster, limits, show);
        if (reply.output != shown) {
            constexpr std::string_view home_and_clear = "\033[H\033[J";
            context.cluster.draw(
                cat(context.terminal ? home_and_clear : "", printable_lines(reply.output)));
            shown = std::move(reply.output);
        }
        context.cluster.pause(*line.command->watch);
    }
    Reply end;
    end.silent = true;
    end.exit_status = exit_status(context.cluster);
    return end;
}

} // namespace

int strict_status(const Reply& reply)
{
    constexpr int refused = 1;
    constexpr int invalid = 2;
    if (reply.exit_status != 0) {
        return reply.exit_status;
    }
    if (reply.is_invalid) {
        return invalid;
    }
    return reply.is_refusal || reply.is_bad_news ? refused : 0;
}

Reply blind_reply(const Error& error)
{
    switch (error.code) {
    case Errc::unreachable:
    case Errc::timeout:
    case Errc::missing_software:
        return Refused{std::string(unreachable_reply), 1, error.message};
    case Errc::no_permission:
        return Refused{
            std::string(unreachable_reply),
            1,
            cat(error.message,
                "; only root and members of the group haclient may ask the cluster")};
    case Errc::bad_parameter:
    case Errc::bad_on_this_host:
    case Errc::unsupported:
    case Errc::access_denied:
    case Errc::query_failed:
    case Errc::tool_failed:
    case Errc::malformed_input:
    case Errc::conflict:
    case Errc::refused:
    case Errc::internal:
        break;
    }
    return Refused{cat("ERROR: ", error.message), 1};
}

Result<ClusterLook>
look_at_cluster(ControlCluster& cluster, const std::string& name, const Limits& limits)
{
    const auto deadline = Deadline::after(limits.read);
    auto status = cluster.read_status(deadline);
    RETURN_IF_ERROR(status);
    auto configuration = cluster.read_configuration(deadline);
    RETURN_IF_ERROR(configuration);
    ClusterLook look{{std::move(*status), std::move(*configuration)}, {}};
    auto roles = model::view_roles(look.cluster, name);
    RETURN_IF_ERROR(roles);
    look.roles = std::move(*roles);
    if (!look.roles.standby_of().empty()) {
        const auto lag = model::attribute_name("lag", look.roles.database);
        look.roles.add_source_lags(cluster.read_private_attribute(lag, deadline));
    }
    for (auto& host : look.roles.hosts) {
        if (host.address.empty()) {
            host.address = cluster.resolve(host.name);
        }
    }
    return look;
}

Reply run_command(const CommandLine& line, const CommandContext& context, Limits limits)
{
    auto& cluster = context.cluster;
    if (!line.command) {
        // To a monitoring system 0 would mean that all is well.
        constexpr int unknown = 3;
        return Reply{
            .output = invalid_command_reply(line.line),
            .exit_status = contains(split(line.line), "--check") ? unknown : 0,
            .is_invalid = true};
    }
    if (line.command->cold) {
        limits.warm = {};
    }
    switch (line.command->verb) {
    case Verb::help:
        return Reply{
            line.command->arguments.empty() ? help_text()
                                            : help_text(line.command->arguments.front())};
    case Verb::ping:
        return ping(*line.command, cluster, limits);
    case Verb::show:
        return line.command->watch ? watch_show(line, context, limits)
                                   : answer(line, cluster, limits, show);
    case Verb::mode:
        return answer(line, cluster, limits, mode);
    case Verb::checks:
        return answer(line, cluster, limits, checks);
    case Verb::move_role:
    case Verb::move_role_by_force:
    case Verb::move_role_now:
        return move_role(line, context, limits);
    case Verb::switchover:
    case Verb::switchover_now:
        return switchover(line, context, limits);
    case Verb::set_online:
    case Verb::set_offline:
        return set_host_state(line, context, limits);
    case Verb::set_active:
    case Verb::set_manual:
    case Verb::set_passive:
        return switch_mode(line, context, limits);
    case Verb::set_ip:
        return set_ip(line, cluster, limits);
    case Verb::history:
        return history(line, cluster, limits, context.history_directory);
    case Verb::restart:
        return restart(line, context, limits);
    case Verb::quarantine:
    case Verb::end_quarantine:
        return quarantine(line, cluster, limits);
    case Verb::report:
        return write_bug_report(line, cluster, limits);
    case Verb::compare:
        return compare(line, cluster, limits);
    case Verb::status:
        return status(line, context, limits);
    case Verb::why:
        return why(line, context, limits);
    case Verb::plan_move_role:
        return plan_move_role(line, context, limits);
    case Verb::plan_lose:
        return plan_lose(line, context, limits);
    case Verb::drill:
    case Verb::drill_kill:
    case Verb::drill_fence:
        return drill(line, context, limits);
    case Verb::promote:
    case Verb::promote_accepting_loss:
        return promote(line, cluster, limits);
    }
    return Reply{.output = invalid_command_reply(line.line), .is_invalid = true};
}

} // namespace mmm::control
