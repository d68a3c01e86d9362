// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/whole_plan.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/tools/model/copies/copy_way.h"
#include "lib/tools/model/copies/transfer_look.h"
#include "lib/tools/model/copies/transfer_state.h"
#include "lib/tools/setup/take_over_plan.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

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

/// By the functions with which mmm_clone and the receiving host decide. A host of version 0.6.0
/// does not tell. Empty if nothing is in the way.
std::string obstacle_to_copy(const Reports& reports, const std::string& from, const std::string& to)
{
    const auto look_of = [&](const std::string& name) {
        return model::TransferLook::parse(
            join(values_of(reports.at(name).value_or({}), "copy"), ""));
    };
    const auto source = look_of(from);
    const auto target = look_of(to);
    if (!source || !target) {
        return {};
    }
    const auto way = model::parse_copy_way(source->way);
    if (!way || target->way.empty()) {
        return way ? target->way_reason : cat(from, ": ", source->way_reason);
    }
    if (const auto needed = model::room_for_copy(source->data); target->free < needed) {
        return cat(
            "the data needs ",
            model::size_text(needed),
            ", and ",
            model::size_text(target->free),
            " are free");
    }
    const bool is_packed = *way == model::CopyWay::mysql_clone &&
                           !model::can_fetch_clone(source->version, target->version);
    return model::copy_obstacle(
        {from, source->version}, is_packed ? model::CopyWay::packed_clone : *way, target->version);
}

/// mmm_clone takes any of `sources` that will do.
void check_copies(
    const Reports& reports,
    const std::vector<std::string>& sources,
    const std::vector<std::string>& targets,
    WholePlan& plan)
{
    for (const auto& to : targets) {
        const auto is_barred = [&](const std::string& from) {
            return !obstacle_to_copy(reports, from, to).empty();
        };
        if (!sources.empty() && std::ranges::all_of(sources, is_barred)) {
            plan.obstacles.push_back(
                cat(to, " cannot get its copy: ", obstacle_to_copy(reports, sources.front(), to)));
        }
    }
}

} // namespace

WholePlan plan_all(const model::MmmConfig& config, const Reports& reports)
{
    WholePlan plan;
    std::vector<SurveyedHost> hosts;
    std::vector<std::string> members;
    std::vector<std::string> joining;
    for (const auto& host : config.hosts) {
        const auto& report = reports.at(host.name());
        hosts.push_back(add_host(host.name(), report, plan));
        plan.has_database = plan.has_database || says(report, "member");
        if (says(report, "copy")) {
            (says(report, "node") ? members : joining).push_back(host.name());
        }
    }
    plan.is_take_over = !plan.has_database && needs_take_over(config, hosts);
    if (!plan.is_take_over) {
        check_copies(reports, plan.has_database ? members : split(""), joining, plan);
        return plan;
    }
    const auto take_over = plan_take_over(config, hosts, Preparation::to_come);
    plan.primary = take_over.primary;
    plan.text += take_over.lines.empty() ? "" : "then \"mmm_config apply\", without a restart:\n";
    for (const auto& line : take_over.lines) {
        plan.text += cat("  ", line, "\n");
    }
    add_new(plan.obstacles, take_over.obstacles);
    auto sources = take_over.replicas;
    sources.insert(sources.begin(), take_over.primary);
    check_copies(reports, sources, take_over.empty_hosts, plan);
    plan.warnings = take_over.warnings;
    return plan;
}

} // namespace mmm::config_tool
