// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Evaluates this host's state, saves it, and reports changes to the cluster. The recurring monitor
// and the monitoring daemon may call it at the same time. The state is evaluated under its lock, so
// each state change is made and logged once.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/host/admin_order.h"
#include "lib/model/server/server_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>
#include <string>

namespace mmm::mysql {

/// What the caller knows in addition to the server's facts.
struct KnownInputs {
    /// True if one of ping_ips answered in the last round. Empty if the caller does not ping: then
    /// the last saved result counts for three intervals, and after that the addresses are pinged
    /// here.
    std::optional<bool> ping_answered = {};
    /// The operator's order, if just read. If empty, it is read when the configuration has changed.
    std::optional<model::AdminOrder> order = {};
};

/// Evaluates the host from these facts, and stops replication if an operator has set the host
/// offline. Calls no tool and asks no other host if nothing has changed.
void judge_server(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    model::ServerFacts facts,
    const KnownInputs& inputs);

/// Like judge_server(), for a server that is alive but refuses the agent with `error`.
void judge_kept_out(
    const ocf::Call& call, const Settings& settings, const Error& error, const KnownInputs& inputs);

/// Like judge_server(), but reads the local server's facts first, within check_timeout, and returns
/// them. Errors: the server could not be queried. The host is then evaluated only if the server
/// refused the agent.
Result<model::ServerFacts>
look_and_judge(const ocf::Call& call, const Settings& settings, const KnownInputs& inputs);

/// look_and_judge() for a caller that has just changed what this host's state depends on, and does
/// not wait for the next monitor.
void judge_at_once(const ocf::Call& call, const Settings& settings);

/// Saves the result of a regular ping of ping_ips, for checks that do not ping themselves.
void note_ping(const ocf::Call& call, bool answered);

/// Records and logs that the server is gone or silent, but does not report it to the cluster.
/// Changed attributes would make the cluster move readers before it learns that the server is down.
/// The stop that follows reports the state.
void note_silence(const ocf::Call& call, const Settings& settings);

/// Like note_silence(), and publishes the host's state. For a failure that the cluster has not
/// acted on: once the failure has expired, nothing else shows that the server is down.
void publish_silence(const ocf::Call& call, const Settings& settings);

/// Reports the host's state when the cluster stops the resource. If the server still runs, this is
/// an orderly stop and no failure.
void judge_stop(const ocf::Call& call, const Settings& settings, bool server_runs);

/// Returns the operator's order for this host. Asks the cluster if its configuration has changed
/// since the last query, or every ten seconds if changes cannot be detected.
model::AdminOrder current_order(const ocf::Call& call);

/// Pacemaker replaces this file with each change of the configuration, and only then.
constexpr const char* configuration_file = "/var/lib/pacemaker/cib/cib.xml";

/// Returns an id of the current cluster configuration. Empty if its file cannot be seen.
std::string configuration_stamp();

/// Caches the order from the configuration with this stamp, so that current_order() need not ask.
/// True if the order has changed.
bool note_order(const ocf::Call& call, const std::string& stamp, const std::string& text);

} // namespace mmm::mysql
