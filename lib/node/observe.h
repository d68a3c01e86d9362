// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Gathers the facts that decisions need, from the local server and from other hosts' servers.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/server/preflight.h"
#include "lib/model/writer/host_facts.h"
#include "lib/node/login_keeper.h"
#include "lib/node/settings.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

/// True if the error means that the server is alive and refused. Only silence can mean that no
/// server runs.
bool is_refusal_of_a_living_server(Errc code);

/// True if the error from the local server lasts until the set-up is changed: the agent's account
/// or its password file. False for "too many connections".
bool keeps_agent_out(Errc code);

/// How long an action that needs the local server retries while the server has no free connection.
constexpr std::chrono::milliseconds patience_with_clients{3000};

/// Connects to the local server over its socket. Retries for `patience` while the server has no
/// free connection. If the server is silent, ends the stale connections of other hosts and tries
/// once more.
Result<std::unique_ptr<db::Server>>
connect_local(const Settings& settings, Deadline deadline, std::chrono::milliseconds patience = {});

/// Connects to another host's server over the network. Retries until the deadline while the server
/// has no free connection.
Result<std::unique_ptr<db::Server>>
connect_host(const Settings& settings, const std::string& host, Deadline deadline);

/// Notes in `host` why its server could not be read.
void note_error(model::HostFacts& host, const Error& error);

/// Reads one host's server facts over an existing connection. Leaves the host's address empty: a
/// monitor must not wait for a name service.
model::HostFacts
observe_local(const Settings& settings, const std::string& host, db::Server& server);

/// Like observe_local(), and also reads the relay log if replication is stopped. For decisions that
/// could drop the relay log.
model::HostFacts observe_fully(
    const Settings& settings, const std::string& host, db::Server& server, Deadline deadline);

/// Reads the facts of other hosts in parallel, so it takes as long as the slowest host, at most
/// until `answer_by`. A host that does not answer is listed with the reason. `read_by` gives more
/// time to read the relay log where replication is stopped.
std::vector<model::HostFacts> observe_hosts(
    const Settings& settings,
    const std::vector<std::string>& hosts,
    Deadline answer_by,
    std::optional<Deadline> read_by = std::nullopt);

/// Returns the GTID set of the writer, or else of the external source. Empty if none of them
/// reports that it is writable.
std::optional<model::Transactions>
transactions_of_writer(const Settings& settings, Deadline deadline);

/// Like observe_hosts(), but for a preflight: also reads settings and privileges.
std::vector<model::PreflightHost> observe_for_preflight(
    const Settings& settings, const std::vector<std::string>& hosts, Deadline deadline);

} // namespace mmm::mysql
