// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Makes sure that a started server's tables have what its GTIDs say: finishes what crash recovery
// leaves unfinished, and records the rest as in doubt (lib/model/host/data_standing.h).
#pragma once

#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Call this before replication starts, and before the notes name the new file of the binary log.
/// Does nothing to a server that is writable or replicates. Errors: those of the server and of
/// Pacemaker's tools.
Result<> check_started_tables(const ocf::Call& call, const Settings& settings, db::Server& server);

} // namespace mmm::mysql
