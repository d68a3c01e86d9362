// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Looks at this host and its server for "mmm_config host" and "plan", which so see the same.
#pragma once

#include "lib/tools/setup/host_plan.h"
#include "lib/tools/setup/this_host.h"

#include <string>

namespace mmm::config_tool {

struct HostSurvey {
    Result<HostSituation> situation;
    ServerLogin root = {};
    std::string start = {};    ///< the start of a server that was found stopped, in words
    bool is_stopped = false;   ///< the server does not run, and was not started
    bool has_database = false; ///< the cluster of this host has the database
    std::string answers = {};  ///< the server's, to survey_questions()
    /// A server in use that systemd has started lacks the settings that need a restart.
    bool has_old_settings = false;
};

/// Changes nothing, but for starting a stopped server if it `may_start`.
HostSurvey survey_this_host(const model::MmmConfig& config, ThisHost& host, bool may_start);

} // namespace mmm::config_tool
