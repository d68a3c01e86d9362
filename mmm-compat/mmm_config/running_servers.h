// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What "mmm_config apply" asks of the running servers, and changes in them, before the agents come.
#pragma once

#include "lib/node/settings.h"
#include "lib/tools/setup/take_over_plan.h"

#include <string>
#include <vector>

namespace mmm::config_tool {

/// Errors: those of a login and of a query.
Result<ServerSurvey> survey_host(const mysql::Settings& settings, const std::string& host);

/// Errors: refused, with the differences, unless the data of the plan's rivals is the primary's.
Result<> compare_rivals(const mysql::Settings& settings, const TakeOverPlan& plan);

/// Gives the server of `host` what the agent expects of a server that it has started itself, as far
/// as that needs no restart. The primary takes writes meanwhile. Can be repeated.
Result<> adapt_server(
    const model::MmmConfig& config,
    const mysql::Settings& settings,
    const std::vector<SurveyedHost>& hosts,
    const SurveyedHost& host,
    const std::string& primary);

} // namespace mmm::config_tool
