// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Carries out "move_role <role> <host>".
#pragma once

#include "lib/tools/model/control/move_plan.h"
#include "mmm-compat/mmm_control/commands.h"

#include <string>
#include <variant>

namespace mmm::control {

/// Adds a constraint, waits until the cluster has followed it, and removes it in any case: also
/// when the move failed or a signal ended the wait. Answers when the role is where the reply says.
/// Before that it asks the servers whether something speaks against a move of the writer, and then
/// changes nothing; otherwise it warms the next writer. --now and --force do neither. In MANUAL the
/// writer is pinned to the new host.
Reply move_role(const CommandLine& line, const CommandContext& context, const Limits& limits);

struct DecidedMove {
    ClusterLook look;                              ///< on which the decision rests
    std::variant<Reply, model::MovePlan> decision; ///< a reply if there is nothing to carry out
};

/// What move_role decides before it asks the servers; for the dry run. Waits for a late promotion
/// score as move_role does, but not for a busy cluster. Changes nothing.
DecidedMove
decide_move(const CommandLine& line, const CommandContext& context, const Limits& limits);

/// As move_role(), for a role that set_ip has put elsewhere. `cluster` is what stood after the @.
Reply move_role_to(
    const std::string& cluster,
    const CommandContext& context,
    const Limits& limits,
    const std::string& role,
    const std::string& host);

} // namespace mmm::control
