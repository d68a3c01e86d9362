// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What each host says of itself before anything is changed: "mmm_config plan --this-host".
#pragma once

#include "lib/tools/setup/server_survey.h"
#include "mmm-compat/mmm_config/apply.h"
#include "mmm-compat/mmm_config/host_shell.h"

#include <map>
#include <string>

namespace mmm::config_tool {

/// By the names of their hosts. A report is the server's answers, and a few more in the same form.
/// Errors: unreachable if ssh has failed; tool_failed if the host has given no report.
using Reports = std::map<std::string, Result<SurveyAnswers>>;

std::string report_of_this_host(const Wanted& wanted, ThisHost& host, Preflight& preflight);

/// Adds each report that is in the text.
void add_reports(std::string text, Reports& reports);

/// Runs a command of mmm_config there, with this host's cluster.conf. The host keeps nothing of it.
Result<ShellAnswer> run_with_description(
    const Wanted& wanted, const std::string& name, std::string_view command, HostShell& shell);

/// Asks that host. It gets this host's cluster.conf for the question, and keeps nothing of it.
Result<SurveyAnswers> ask_for_report(
    const Wanted& wanted, const std::string& name, const MmmFiles& files, HostShell& shell);

/// The answer to a question of yes or no.
bool says(const Result<SurveyAnswers>& report, std::string_view question);

} // namespace mmm::config_tool
