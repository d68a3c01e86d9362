// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Periodically checks the conditions for the promise that no acknowledged write is lost.
#pragma once

#include "lib/db/server.h"
#include "lib/model/writer/host_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

/// For a monitor. Reads the server's variables twice a minute. Checks the data directory and
/// Corosync four times an hour, in the background. The findings are published with the host's next
/// evaluation.
void look_at_promise(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self);

/// Returns "schema.table" for some MyISAM and Aria tables. Finds them by their files, because the
/// agent's account may see no table. Errors: the directory cannot be read.
Result<std::vector<std::string>> find_tables_without_transactions(const std::string& datadir);

/// model::lease_against_token() with Corosync's current token time-out. Errors: Corosync does not
/// report it.
Result<std::optional<std::string>> find_lease_fault(const Settings& settings, Deadline deadline);

} // namespace mmm::mysql
