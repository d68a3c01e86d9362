// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/whole_plan.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/tools/model/copies/copy_way.h"
#include "lib/tools/model/copies/transfer_look.h"
#include "lib/tools/model/copies/transfer_state.h"
#include "lib/tools/setup/inherited_settings.h"
#include "lib/tools/setup/take_over_plan.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

void add_line(std::string_view line, WholePlan& plan)
{
    plan.text += cat(line, "\n");
    plan.summary += cat(line, "\n");
}

/// Tells where a new host cannot have the writer's configuration.
void check_inheritance(
    const Reports& reports, const std::string& writer, const std::string& name, WholePlan& plan)
{
    const auto theirs = reports.at(writer).value_or({});
    const auto own = reports.at(name).value_or({});
    if (!theirs.contains("caches") || !own.contains("memory")) {
        return;
    }
    plan.models[name] = writer;
    model::ServerOptions caches;
    const auto& rows = theirs.at("caches");
    for (std::size_t row = 0; row < rows.size(); ++row) {
        caches[rows.text(row, "Variable_name")] = rows.text(row, "Value");
    }
    const auto bytes_in = [](const std::string& text) {
        return parse_number<std::uint64_t>(text).value_or(0);
    };
    const auto memory = bytes_in(join(values_of(own, "memory"), ""));
    for (const auto& [cache, size] : caches_that_fit(caches, memory)) {
        add_line(
            formatted(
                "  {} has only {} of memory, so it gets a smaller {}: {} -> {}",
                name,
                model::size_text(memory),
                cache,
                model::size_text(bytes_in(caches.at(cache))),
                model::size_text(bytes_in(size))),
            plan);
    }
    for (const auto& library : values_of(theirs, "plugins")) {
        if (const auto there = values_of(own, "libraries");
            !there.empty() && !contains(there, library)) {
            plan.obstacles.push_back(formatted(
                "{} uses the plugin {}, which {} lacks; install its package there first",
                writer,
                library,
                name));
        }
    }
}

/// Adds what the host says of itself, and gives what the hosts' common plan needs.
SurveyedHost add_host(const std::string& name, const Result<SurveyAnswers>& report, WholePlan& plan)
{
    if (!report) {
        return {name, report.error()};
    }
    for (const auto& line : values_of(*report, "steps")) {
        plan.text += cat(line, "\n");
    }
    // Version 0.7.0 reports no summary.
    for (const auto& line : values_of(*report, report->contains("summary") ? "summary" : "steps")) {
        plan.summary += cat(line, "\n");
    }
    for (const auto& line : values_of(*report, "managers")) {
        plan.before_apply.push_back(cat(name, ": ", line));
    }
    if (!values_of(*report, "stopped").empty()) {
        add_line(
            says(report, "unprepared")
                ? "  the remaining steps can be planned once the server is running"
                : formatted(
                      "{}:\n  the server is not running, so nothing can be planned for it yet",
                      name),
            plan);
        return {name, Error{Errc::unreachable, "the server is not running; start it"}};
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
            plan.obstacles.push_back(formatted(
                "cannot copy the data to {}: {}",
                to,
                obstacle_to_copy(reports, sources.front(), to)));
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
        const auto writer = std::ranges::find_if(hosts, [&](const SurveyedHost& host) {
            return contains(members, host.name) && host.server && !host.server->facts.read_only;
        });
        for (const auto& name : plan.has_database&& writer != hosts.end() ? joining : split("")) {
            check_inheritance(reports, writer->name, name, plan);
        }
        return plan;
    }
    const auto take_over = plan_take_over(config, hosts, Preparation::to_come);
    plan.primary = take_over.primary;
    if (!take_over.lines.empty()) {
        add_line("then the cluster takes over the running servers:", plan);
    }
    for (const auto& line : take_over.lines) {
        // An indented line gives the details of the line before it.
        plan.text += cat("  ", line, "\n");
        plan.summary += line.starts_with(' ') ? "" : cat("  ", line, "\n");
    }
    add_new(plan.obstacles, take_over.obstacles);
    auto sources = take_over.replicas;
    sources.insert(sources.begin(), take_over.primary);
    check_copies(reports, sources, take_over.empty_hosts, plan);
    plan.warnings = take_over.warnings;
    for (const auto& name : take_over.empty_hosts) {
        check_inheritance(reports, take_over.primary, name, plan);
    }
    return plan;
}

} // namespace mmm::config_tool
