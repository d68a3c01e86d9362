// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How "mmm_config host" treats a server that somebody relies on: it keeps its role, its identity
// and its replication, and is restarted only for what cannot wait. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/setup/server_settings.h"
#include "lib/tools/setup/server_survey.h"

#include <string>
#include <vector>

namespace mmm::config_tool {

/// True if a binary log or another server knows the server by its server_id.
bool is_known_by_its_id(const ServerSurvey& server);

/// Why the server must restart before the cluster can have it; empty if it need not.
std::string reason_to_restart(const ServerSurvey& server, const PlaceInCluster& place);

/// Errors: refused if the cluster's gtid_mode would cut the server off from its source or replicas.
Result<> check_gtid_mode(const ServerSurvey& server, const PlaceInCluster& place);

/// The statements that switch GTIDs on while the server runs; none if that is not needed. Each may
/// have to be repeated, because it fails while older transactions are open.
std::vector<std::string> gtid_statements(const ServerSurvey& server, const PlaceInCluster& place);

/// Loads those of MySQL's two semi-sync plugins that the server lacks; empty if it has both.
std::string semi_sync_statements(const ServerSurvey& server, bool with_new_names);

/// Gives a restarted server back what it may have had by SET GLOBAL or START REPLICA only.
std::string role_statements(const ServerSurvey& before);

} // namespace mmm::config_tool
