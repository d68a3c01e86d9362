// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/show_plan.h"

#include "lib/base/cat.h"
#include "lib/base/json.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "mmm-compat/mmm_config/whole_plan.h"

#include <filesystem>

namespace mmm::config_tool {

namespace {

Result<Reports>
gather_reports(const Wanted& wanted, const ShowPlan& command, ThisHost& host, Preflight& preflight)
{
    Reports reports;
    for (const auto& path : command.reports) {
        std::error_code unknown;
        Reports found;
        add_reports(
            std::filesystem::is_directory(path, unknown) ? "" : read_whole_file(path), found);
        if (found.empty()) {
            return Error{
                Errc::bad_parameter,
                cat(path, " cannot be read, or is no output of \"mmm_config plan --this-host\"")};
        }
        reports.merge(found);
    }
    if (const auto own = own_name(wanted.config, host); !reports.contains(own)) {
        add_reports(report_of_this_host(wanted, host, preflight), reports);
    }
    HostShell shell(wanted.config, host);
    for (const auto& other : wanted.config.hosts) {
        const auto& name = other.name();
        auto report = reports.contains(name) ? reports.at(name)
                                             : ask_for_report(wanted, name, command.files, shell);
        if (!report && report.error().code == Errc::unreachable) {
            report = Error{
                Errc::unreachable,
                cat(report.error().message,
                    "; without ssh, type \"mmm_config plan --this-host >FILE\" on it, and "
                    "\"mmm_config plan FILE...\" here")};
        }
        reports.insert_or_assign(name, std::move(report));
    }
    return reports;
}

} // namespace

Outcome
show_plan(const Wanted& wanted, const ShowPlan& command, ThisHost& host, Preflight& preflight)
{
    if (command.is_of_this_host) {
        return {.text = report_of_this_host(wanted, host, preflight)};
    }
    const auto reports = gather_reports(wanted, command, host, preflight);
    if (!reports) {
        return with_json_failure(failed(reports.error()), command.json);
    }
    auto plan = plan_all(wanted.config, *reports);
    for (const auto& [name, report] : *reports) {
        if (!report && !plan.is_take_over) {
            plan.obstacles.push_back(cat(name, " was not seen: ", report.error().message));
        }
    }
    plan.text +=
        plan.has_database ? "the cluster has the database already; see mmm_config diff\n" : "";
    Outcome outcome{
        .text = plan.text,
        .messages = plan.obstacles,
        .exit_status = plan.obstacles.empty() ? exit_done : exit_failed};
    for (const auto& line : plan.before_apply) {
        outcome.text += cat("before \"mmm_config apply\", on ", line, "\n");
    }
    for (const auto& line : plan.warnings) {
        outcome.messages.push_back(cat("warning: ", line));
    }
    if (command.json) {
        outcome.text = Json::object({{"take_over", plan.is_take_over},
                                     {"primary", Json::text_or_null(plan.primary)},
                                     {"obstacles", plan.obstacles},
                                     {"before_apply", plan.before_apply},
                                     {"warnings", plan.warnings},
                                     {"text", plan.text}})
                           .line();
    }
    return outcome;
}

} // namespace mmm::config_tool
