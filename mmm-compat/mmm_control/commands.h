// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Runs a command: looks at the cluster and answers.
#pragma once

#include "lib/model/stored/stored_state.h"
#include "mmm-compat/mmm_control/command_line.h"
#include "mmm-compat/mmm_control/control_cluster.h"
#include "mmm-compat/mmm_control/control_servers.h"
#include "mmm-compat/mmm_control/replies.h"

#include <chrono>
#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

namespace mmm::control {

struct Limits {
    std::chrono::milliseconds read{10000};     ///< one look at the cluster
    std::chrono::milliseconds servers{5000};   ///< one look at the servers
    std::chrono::milliseconds refusal{30000};  ///< until a promotion is refused again
    std::chrono::milliseconds quiet{20000};    ///< until the cluster has nothing else to do
    std::chrono::milliseconds move{60000};     ///< until a role has moved
    std::chrono::milliseconds poll{200};       ///< between two looks
    std::chrono::milliseconds restart{600000}; ///< for progress in a stop, start or catching up
    std::chrono::milliseconds flush{15000};    ///< for the number of changed pages to fall
    std::chrono::milliseconds warm{300000};    ///< until the next writer is warm; 0: it stays cold
    /// Until mmm_mond has taken an order. On the writer it looks every six seconds.
    std::chrono::milliseconds warm_answer{15000};
    /// No move is done before that, and a look takes time from the hosts that move.
    std::chrono::milliseconds first_look{1000};
    /// For the servers' answers to `status`. Leaves the rest of a second for Pacemaker's.
    std::chrono::milliseconds status{700};
};

class Rehearsal;

/// What a command may look at and change.
struct CommandContext {
    ControlCluster& cluster;
    ControlServers& servers;
    std::string history_directory = model::lasting_directory;
    bool terminal = false;          ///< an operator looks on, so that a picture may be drawn anew
    Rehearsal* rehearsal = nullptr; ///< "plan lose" and "drill" need one
    /// Until the operator has typed a line. False when none will come, and after a signal.
    std::function<bool()> wait_for_operator = [] { return false; };
    std::string tools = {}; ///< the directory of Pacemaker's and Corosync's programs
    /// The columns at which long lines are wrapped; 0 when the output is no terminal.
    std::size_t width = 0;
};

Reply run_command(const CommandLine& line, const CommandContext& context, Limits limits);

/// A look at the cluster and what MMM would have made of it.
struct ClusterLook {
    model::ClusterView cluster;
    model::MmmView roles;
};

/// `name` is what stood after the @.
Result<ClusterLook>
look_at_cluster(ControlCluster& cluster, const std::string& name, const Limits& limits);

/// The exit status of the commands that MMM lacks, and of all with --strict: 1 for a refusal or bad
/// news, 2 for an invalid command, else that of the reply.
int strict_status(const Reply& reply);

/// The reply when nothing can be seen: MMM's sentence when the cluster does not answer, which ends
/// with 1.
Reply blind_reply(const Error& error);

} // namespace mmm::control
