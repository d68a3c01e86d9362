// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/show_plan.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/json.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "mmm-compat/mmm_config/all_hosts.h"
#include "mmm-compat/mmm_config/port_trial.h"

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
                formatted(
                    "{}; without ssh, run \"mmm_config plan --this-host >FILE\" on that host, then "
                    "\"mmm_config plan FILE...\" here",
                    report.error().message)};
        }
        reports.insert_or_assign(name, std::move(report));
    }
    return reports;
}

/// Without ssh: from the hosts' reports alone.
Result<WorkLeft>
work_by_reports(const Wanted& wanted, const ShowPlan& command, const Surroundings& around)
{
    const auto reports = gather_reports(wanted, command, around.host, around.preflight);
    RETURN_IF_ERROR(reports);
    WorkLeft work{plan_all(wanted.config, *reports)};
    work.text = cat(
        work.plan.text,
        work.plan.has_database ? "the cluster already manages the database; see mmm_config diff\n"
                               : "");
    work.obstacles = work.plan.obstacles;
    for (const auto& [name, report] : *reports) {
        if (!report && !work.plan.is_take_over) {
            work.obstacles.push_back(
                formatted("could not inspect {}: {}", name, report.error().message));
        }
    }
    for (const auto& line : work.plan.warnings) {
        work.warnings.push_back(cat("warning: ", line));
    }
    return work;
}

} // namespace

Outcome show_plan(const Wanted& wanted, const ShowPlan& command, const Surroundings& around)
{
    if (command.tries_ports) {
        return {.text = try_ports_here(wanted.config, own_name(wanted.config, around.host))};
    }
    if (command.is_of_this_host) {
        return {.text = report_of_this_host(wanted, around.host, around.preflight)};
    }
    auto by_ssh = command.reports.empty()
                      ? find_work_left(wanted, around, command.is_verbose || command.json)
                      : std::nullopt;
    const auto work =
        by_ssh ? Result(*std::move(by_ssh)) : work_by_reports(wanted, command, around);
    if (!work) {
        return with_json_failure(failed(work.error()), command.json);
    }
    auto plan = work->plan;
    plan.text = work->text;
    plan.obstacles = work->obstacles;
    Outcome outcome{
        .text = plan.text,
        .messages = plan.obstacles,
        .exit_status = plan.obstacles.empty() ? exit_done : exit_failed};
    for (const auto& line : plan.before_apply) {
        outcome.text += cat("before \"mmm_config apply\", on ", line, "\n");
    }
    outcome.messages.append_range(work->warnings);
    if (command.json) {
        outcome.text = Json::object({{"take_over", plan.is_take_over},
                                     {"primary", Json::text_or_null(plan.primary)},
                                     {"obstacles", plan.obstacles},
                                     {"before_apply", plan.before_apply},
                                     {"warnings", plan.warnings},
                                     {"changes", work->changes},
                                     {"text", plan.text}})
                           .line();
    }
    return outcome;
}

} // namespace mmm::config_tool
