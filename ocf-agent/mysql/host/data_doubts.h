// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The agent's part in what the cluster knows about the hosts' rows
// (lib/model/host/data_standing.h).
#pragma once

#include "lib/model/host/data_standing.h"
#include "lib/model/server/table_files.h"
#include "lib/node/agent_state.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>
#include <vector>

namespace mmm::mysql {

/// Call this before the server starts. If the server has crashed, records in the cluster which of
/// its tables are in doubt, as far as its files and the notes tell.
/// Errors: those of Pacemaker's tools. The start of the server would remove the signs of the crash.
Result<> note_unchecked_crash(const ocf::Call& call, const Settings& settings);

/// Adds these doubts to that record, if there are any. `unsafe` are the MyISAM and Aria tables
/// among them. Errors: those of Pacemaker's tools.
Result<> note_unchecked_tables(
    const ocf::Call& call, model::UncheckedTables found, const model::TableFileNames& unsafe);

/// Asks the cluster only if `configuration`, a configuration_stamp(), is not that of `known`.
CachedDifference ask_for_difference(
    const ocf::Call& call, const CachedDifference& known, const std::string& configuration);

/// For the writer: records that it has reused GTIDs that these hosts have. The record lasts until a
/// host gets new data, or "mmm_control compare" finds the host's data equal.
Result<> note_reused_gtids(const ocf::Call& call, const std::vector<std::string>& hosts);

/// Returns those of `hosts` for which this host has made that record.
Result<std::vector<std::string>>
read_reused_gtids(const ocf::Call& call, const std::vector<std::string>& hosts);

/// Records that the writer has replicated what somebody wrote to these tables on this host.
Result<> note_ring_write(const ocf::Call& call, const std::vector<std::string>& tables);

} // namespace mmm::mysql
