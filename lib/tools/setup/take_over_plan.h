// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Who takes the writes among servers that are in use, and what stands in the way of making them a
// cluster's. Pure. "mmm_config plan" asks before any host is changed, and "apply" asks again.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/model/mmm_files/mmm_config.h"
#include "lib/tools/setup/server_survey.h"

#include <string>
#include <vector>

namespace mmm::config_tool {

struct SurveyedHost {
    std::string name;
    Result<ServerSurvey> server;
    bool is_in_standby = false; ///< the operator leaves it out
    /// The writer's address is on this host already.
    bool has_writers_address = false;
};

/// Whether "mmm_config host" has been typed on the hosts.
enum class Preparation { to_come, done };

struct TakeOverPlan {
    std::string primary = {}; ///< empty if it is not clear
    /// Their servers go on running, and their data has to be compared.
    std::vector<std::string> replicas = {};
    std::vector<std::string> empty_hosts = {}; ///< get a copy of the data
    /// Nothing shows that these are copies of the primary rather than the other way round, so their
    /// data must be found equal before anything changes.
    std::vector<std::string> rivals = {};
    std::vector<std::string> lines = {}; ///< what happens, for the operator
    std::vector<std::string> obstacles = {};
    std::vector<std::string> warnings = {};
};

/// False for servers that nobody relies on, and for a standby, whose data is replaced.
bool needs_take_over(const model::MmmConfig& config, const std::vector<SurveyedHost>& hosts);

/// `hosts` are all of the description, in its order.
TakeOverPlan plan_take_over(
    const model::MmmConfig& config, const std::vector<SurveyedHost>& hosts, Preparation stage);

/// The host from which `host` replicates; null for none, and for a server outside the description.
const SurveyedHost* source_of(
    const model::MmmConfig& config,
    const std::vector<SurveyedHost>& hosts,
    const SurveyedHost& host);

/// The SET GLOBAL statements for the settings that the cluster relies on from its first moment.
/// The others wait for the server's next start.
std::vector<std::string>
statements_for_cluster(const ServerSurvey& server, std::string_view settings);

/// Of all roles, or of the writer's only.
std::vector<std::string> role_addresses(const model::MmmConfig& config);
std::vector<std::string> writer_addresses(const model::MmmConfig& config);

} // namespace mmm::config_tool
