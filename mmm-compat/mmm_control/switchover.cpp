// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/switchover.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/json.h"
#include "lib/model/history/move_history.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/control/prospects.h"
#include "mmm-compat/mmm_control/move_role.h"
#include "mmm-compat/mmm_control/watch.h"

#include <algorithm>

namespace mmm::control {

namespace {

/// The move that last made `host` the writer, as that host tells it.
std::optional<model::MoveEntry> told_move(
    ControlCluster& cluster,
    const Limits& limits,
    const std::string& database,
    const std::string& host)
{
    const auto told = cluster.read_private_attribute(
        model::attribute_name("move", database), Deadline::after(limits.read));
    const auto entry = model::parse_entry(model::value_of(told, host));
    const auto* move = entry ? std::get_if<model::MoveEntry>(&*entry) : nullptr;
    return move != nullptr ? std::optional(*move) : std::nullopt;
}

/// move_role refuses these hosts too, but in MySQL-MMM's words. Empty for any other host.
std::string refusal_of(const model::Host& host)
{
    if (host.mode != model::HostMode::master) {
        return formatted(
            "ERROR: Can't switch over to {}: it is a slave, and only a master can be the writer.",
            host.name);
    }
    return host.state == model::HostState::online
               ? ""
               : formatted(
                     "ERROR: Can't switch over to {0}: it is {1}. Next: mmm_control why {0}",
                     host.name,
                     to_text(host.state));
}

} // namespace

Reply switchover(const CommandLine& line, const CommandContext& context, const Limits& limits)
{
    auto look = look_at_cluster(context.cluster, line.cluster, limits);
    if (!look) {
        return blind_reply(look.error());
    }
    const auto& roles = look->roles;
    const auto& arguments = line.command->arguments;
    const auto from = roles.writer();
    const auto host =
        arguments.empty() ? model::next_writer(look->cluster, roles) : arguments.front();
    const auto role = std::ranges::find_if(roles.roles, &model::ClusterRole::follows_promoted);
    if (host.empty() || role == roles.roles.end()) {
        return Refused{
            cat("ERROR: Can't switch over: ",
                host.empty() ? "no other master can take over"
                             : "no writer role is tied to the promoted database",
                ". Next: mmm_control why.")};
    }
    std::optional<std::int64_t> pause_ms = 0;
    Reply reply;
    if (host != from) {
        const auto* target = roles.find_host(host);
        if (const auto refusal = target == nullptr ? "" : refusal_of(*target); !refusal.empty()) {
            return Refused{refusal};
        }
        const auto before = told_move(context.cluster, limits, roles.database, host);
        auto move = line;
        move.command->arguments = {role->name, host};
        reply = move_role(move, context, limits);
        if (strict_status(reply) != 0) {
            return reply;
        }
        // The new writer measures the pause at its first commit.
        pause_ms.reset();
        auto briefly = limits;
        briefly.move = limits.servers;
        static_cast<void>(watch(context.cluster, briefly, [&]() -> std::string {
            const auto told = told_move(context.cluster, limits, roles.database, host);
            const bool is_known = told && told != before && !told->is_unfinished;
            pause_ms = is_known ? told->interruption_ms : std::nullopt;
            return is_known ? "" : "the first commit";
        }));
    }
    if (line.command->json) {
        reply.output = Json::object({{"writer", host},
                                     {"from", Json::text_or_null(from)},
                                     {"interruption_ms", pause_ms}})
                           .compact();
    } else if (host == from) {
        reply.output = formatted("OK: {} is already the writer.", host);
    } else {
        reply.output =
            pause_ms
                ? formatted("OK: {} is now the writer. Writes paused for {} ms.", host, *pause_ms)
                : formatted(
                      "OK: {} is now the writer, but has not confirmed a commit yet. Next: "
                      "mmm_control status",
                      host);
    }
    return reply;
}

} // namespace mmm::control
