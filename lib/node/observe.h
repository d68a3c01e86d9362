// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Gathers what the decisions need: the local server, other hosts' servers.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/server/preflight.h"
#include "lib/model/writer/host_facts.h"
#include "lib/node/settings.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

/// Of a failure to ask a server: it lives, and said no. Only silence may mean that there is none.
bool is_refusal_of_a_living_server(Errc code);

/// Of a failure to ask the local server: nothing but a change of the set-up lets the agent in, be
/// it the account or the file with its password. A server that is full is none of these.
bool keeps_agent_out(Errc code);

/// How long an action that needs the local server tries again while it is full.
constexpr std::chrono::milliseconds patience_with_clients{3000};

/// The local server over its socket; tries again for so long while it is full. One that is silent
/// is freed of connections that other hosts have left behind, and asked once more.
Result<std::unique_ptr<db::Server>>
connect_local(const Settings& settings, Deadline deadline, std::chrono::milliseconds patience = {});

/// Where the server of a host, or a source outside, listens.
Result<db::Endpoint> endpoint_of(const Settings& settings, const std::string& host);

/// The server of another host over the network; tries again until the deadline while it is full.
Result<std::unique_ptr<db::Server>>
connect_host(const Settings& settings, const std::string& host, Deadline deadline);

/// One host with its server's facts, read through an open connection. Its address is left empty: a
/// monitor must not wait for a name service.
model::HostFacts
observe_local(const Settings& settings, const std::string& host, db::Server& server);

/// The same with the relay log of a link that stands still, for decisions that could drop it.
model::HostFacts observe_fully(
    const Settings& settings, const std::string& host, db::Server& server, Deadline deadline);

/// Other hosts, all at once: the slowest one sets the time, and the deadline bounds it. Hosts that
/// do not answer are in the list with the reason.
std::vector<model::HostFacts>
observe_hosts(const Settings& settings, const std::vector<std::string>& hosts, Deadline deadline);

/// The same, with more time to read the relay log of links that stand still.
std::vector<model::HostFacts> observe_hosts(
    const Settings& settings,
    const std::vector<std::string>& hosts,
    Deadline answer_by,
    Deadline read_by);

/// What the writer has, or else the source outside; nothing when none of them says that it is open.
std::optional<model::Transactions>
transactions_of_writer(const Settings& settings, Deadline deadline);

/// The same for a preflight, with settings and privileges.
std::vector<model::PreflightHost> observe_for_preflight(
    const Settings& settings, const std::vector<std::string>& hosts, Deadline deadline);

} // namespace mmm::mysql
