// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/show_plan.h"

#include "lib/base/cat.h"
#include "lib/base/json.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/tools/setup/host_hand_over.h"
#include "lib/tools/setup/machine_look.h"
#include "lib/tools/setup/take_over_plan.h"
#include "mmm-compat/mmm_config/prepare_host.h"

#include <algorithm>
#include <filesystem>
#include <map>

namespace mmm::config_tool {

namespace {

/// By the names of their hosts. A report is the server's answers, and a few more in the same form.
using Reports = std::map<std::string, Result<SurveyAnswers>>;

/// Begins each report, so that several may share a file.
constexpr std::string_view report_heading = "#report of mmm_config plan\n";

std::string own_name(const model::MmmConfig& config, ThisHost& host)
{
    const auto own = config.top.given("this") ? config.top.text("this") : host.name();
    const auto found = std::ranges::find_if(
        config.hosts, [&](const model::MmmValues& each) { return is_called(own, each.name()); });
    return found == config.hosts.end() ? own : found->name();
}

std::string report_of_this_host(const Wanted& wanted, ThisHost& host)
{
    const auto preview = preview_host(wanted, host);
    const auto answer = [](std::string_view name, const std::vector<std::string>& values) {
        return answer_text(name, "value", values);
    };
    const auto if_so = [](bool is_so) { return split(is_so ? "yes" : ""); };
    return cat(
        report_heading,
        answer("host", {own_name(wanted.config, host)}),
        answer("stopped", if_so(preview.is_stopped)),
        answer("member", if_so(preview.is_member)),
        answer("steps", split(preview.text, "\n")),
        answer("refusal", split(preview.refusal, "\n")),
        answer("managers", other_managers(host, role_addresses(wanted.config))),
        answer("addresses", held_addresses(host, writer_addresses(wanted.config)).value_or({})),
        preview.survey);
}

void add_reports(std::string text, Reports& reports)
{
    std::erase(text, '\r');
    for (auto at = text.find(report_heading); at != std::string::npos;) {
        const auto next = text.find(report_heading, at + 1);
        auto answers = answers_in(std::string_view(text).substr(at, next - at));
        if (const auto names = values_of(answers, "host"); !names.empty()) {
            reports.insert_or_assign(names.front(), std::move(answers));
        }
        at = next;
    }
}

/// ssh hands its words to a shell.
std::string for_shell(std::string_view word)
{
    std::string text = "'";
    for (const char sign : word) {
        text += sign == '\'' ? "'\\''" : cat(sign);
    }
    return text + "'";
}

/// ssh may know the host's key under either its address or its name.
Result<std::string> ask_by_ssh(const model::MmmValues& other, const MmmFiles& files, ThisHost& host)
{
    std::string command = "mmm_config plan --this-host";
    for (const auto& [option, value] :
         {std::pair{"--config-dir", files.directory}, std::pair{"--cluster", files.cluster}}) {
        command += value.empty() ? "" : cat(" ", option, " ", for_shell(value));
    }
    const auto ask = [&](const std::string& target) {
        return host.run({"ssh", "-oBatchMode=yes", "-oConnectTimeout=10", "--", target, command});
    };
    auto by_address = ask(other.text("ip"));
    auto by_name = by_address ? by_address : ask(other.name());
    return by_name ? std::move(by_name) : std::move(by_address);
}

Result<Reports> gather_reports(const Wanted& wanted, const ShowPlan& command, ThisHost& host)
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
    for (const auto& other : wanted.config.hosts) {
        const auto& name = other.name();
        if (reports.contains(name)) {
            continue;
        }
        const auto text = name == own_name(wanted.config, host)
                              ? report_of_this_host(wanted, host)
                              : ask_by_ssh(other, command.files, host);
        add_reports(text.value_or(""), reports);
        reports.try_emplace(
            name,
            Error{
                Errc::unreachable,
                cat(text ? "another host has answered at its address" : text.error().message,
                    "; without ssh, type \"mmm_config plan --this-host >FILE\" on it, and "
                    "\"mmm_config plan FILE...\" here")});
    }
    return reports;
}

struct WholePlan {
    bool is_take_over = false;
    std::string primary = {};
    std::string text = {};
    std::vector<std::string> obstacles = {};
    std::vector<std::string> before_apply = {}; ///< may stay while the hosts are prepared
    std::vector<std::string> warnings = {};
};

/// Adds what the host says of itself, and gives what the hosts' common plan needs.
SurveyedHost add_host(const std::string& name, const Result<SurveyAnswers>& report, WholePlan& plan)
{
    if (!report) {
        return {name, report.error()};
    }
    for (const auto& line : values_of(*report, "steps")) {
        plan.text += cat(line, "\n");
    }
    for (const auto& line : values_of(*report, "managers")) {
        plan.before_apply.push_back(cat(name, ": ", line));
    }
    if (!values_of(*report, "stopped").empty()) {
        plan.text += cat(name, ":\n  its server does not run, so its steps are not known yet\n");
        return {name, Error{Errc::unreachable, "its server does not run; start it"}};
    }
    for (const auto& line : values_of(*report, "refusal")) {
        plan.obstacles.push_back(cat(name, ": ", line));
    }
    return {name, survey_of(*report), false, !values_of(*report, "addresses").empty()};
}

WholePlan plan_all(const model::MmmConfig& config, const Reports& reports)
{
    WholePlan plan;
    std::vector<SurveyedHost> hosts;
    bool has_member = false;
    for (const auto& host : config.hosts) {
        const auto& report = reports.at(host.name());
        hosts.push_back(add_host(host.name(), report, plan));
        has_member = has_member || (report && !values_of(*report, "member").empty());
    }
    plan.is_take_over = !has_member && needs_take_over(config, hosts);
    if (!plan.is_take_over) {
        for (const auto& host : hosts) {
            if (const auto& report = reports.at(host.name); !report) {
                plan.obstacles.push_back(cat(host.name, " was not seen: ", report.error().message));
            }
        }
        plan.text +=
            has_member ? "the cluster has the database already; see mmm_config diff\n" : "";
        return plan;
    }
    const auto take_over = plan_take_over(config, hosts, Preparation::to_come);
    plan.primary = take_over.primary;
    plan.text += take_over.lines.empty() ? "" : "then \"mmm_config apply\", without a restart:\n";
    for (const auto& line : take_over.lines) {
        plan.text += cat("  ", line, "\n");
    }
    add_new(plan.obstacles, take_over.obstacles);
    plan.warnings = take_over.warnings;
    return plan;
}

} // namespace

Outcome show_plan(const Wanted& wanted, const ShowPlan& command, ThisHost& host)
{
    if (command.is_of_this_host) {
        return {.text = report_of_this_host(wanted, host)};
    }
    const auto reports = gather_reports(wanted, command, host);
    if (!reports) {
        return with_json_failure(failed(reports.error()), command.json);
    }
    const auto plan = plan_all(wanted.config, *reports);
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
