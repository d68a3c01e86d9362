// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What an agent is: its parameter table, its actions and the functions behind them. Metadata,
// defaults, validation and the man page all come from these tables.
#pragma once

#include "lib/base/deadline.h"
#include "lib/node/parameters.h"
#include "ocf-agent/runtime/environment.h"
#include "ocf-agent/runtime/exit_code.h"

#include <functional>
#include <span>
#include <string_view>

namespace mmm::ocf {

/// The input of an action: what the cluster asked for, with which parameters, and by when.
struct Call {
    Environment environment;
    Parameters parameters;
    /// Ends before Pacemaker's own time-out, which kills the agent without warning.
    Deadline deadline;
};

using ActionFunction = Outcome (*)(const Call&);

/// How far a failure of an action may reach, whatever its code says.
enum class FailureReach {
    cluster, ///< as the exit code says
    /// Only this host is affected. The other hosts' instances were started with values that worked,
    /// and must keep running even if a value has become wrong since.
    host,
    /// The failure is only logged, and the action succeeds. Otherwise the cluster would stop a
    /// healthy resource.
    log
};

struct Action {
    std::string_view name;
    ActionFunction run = nullptr;
    int timeout_seconds = 20;
    /// Recurring monitors only: advertised interval (0 = not recurring), role and OCF_CHECK_LEVEL.
    int interval_seconds = 0;
    std::string_view role = {};
    int depth = 0;
    /// True if wrong parameters fail the action. False for actions that must do their best in any
    /// case (stop, monitor): they get the defaults instead.
    bool checks_parameters = false;
    FailureReach failure = FailureReach::cluster;
    /// True if database clients wait until the action is done.
    bool is_urgent = false;
};

struct Agent {
    std::string_view name;
    std::string_view shortdesc;
    std::string_view longdesc;
    std::span<const Parameter> parameters;
    std::span<const Action> actions;
};

/// Runs the action named by argv[1] and returns the exit code of the process. Answers meta-data and
/// usage with no environment at all.
int run_agent(const Agent& agent, int argc, char** argv);

/// Runs one action of the agent with these variables, and returns its outcome for the cluster.
Outcome perform(const Agent& agent, const Action& action, const Variables& variables);

/// Ends the process with this outcome. Works from any thread, whatever the other threads wait for.
[[noreturn]] void end_at_once(const Outcome& outcome);

/// Sets a function that end_at_once() calls before it exits. For a process whose exit code does not
/// reach the cluster.
void before_the_end(std::function<void(int exit_code)> last_act);

} // namespace mmm::ocf
