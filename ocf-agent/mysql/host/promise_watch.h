// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Looks again and again at what the promise rests on that no acknowledged write is lost.
#pragma once

#include "lib/db/server.h"
#include "lib/model/writer/host_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

/// For a monitor. Asks the server for its variables twice a minute; looks at the data directory and
/// at Corosync four times an hour, in the background. The findings are published with the next
/// judgement.
void look_at_promise(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self);

/// "schema.table" of some MyISAM and Aria tables, by their files: the agent's account may see no
/// table. Errors: the directory cannot be read.
Result<std::vector<std::string>> find_tables_without_transactions(const std::string& datadir);

/// model::lease_against_token() with the token time-out that Corosync runs with. Errors: Corosync
/// does not tell.
Result<std::optional<std::string>> find_lease_fault(const Settings& settings, Deadline deadline);

} // namespace mmm::mysql
