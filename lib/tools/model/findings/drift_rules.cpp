// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Hosts that should be alike, and are not.
#include "lib/base/foreign_text.h"
#include "lib/tools/model/control/restart_plan.h"
#include "lib/tools/model/findings/rule.h"

#include <algorithm>
#include <map>

namespace mmm::model {

namespace {

/// The hosts that have each value.
struct ValuesOfHosts {
    std::map<std::string, std::vector<std::string>> hosts;
    bool is_recent = false;
};

/// Of the servers that run with the first one's major version, since each has its own defaults.
std::map<std::string, ValuesOfHosts> values_by_setting(const Review& at)
{
    std::map<std::string, ValuesOfHosts> found;
    std::string series;
    for (const auto& host : at.roles.hosts) {
        const auto report = at.seen.settings.find(host.name);
        if (!host.running || report == at.seen.settings.end()) {
            continue;
        }
        series = series.empty() ? report->second.series : series;
        const auto waiting = waiting_on(at.view, at.roles, host).names;
        for (const auto& [name, value] : report->second.variables) {
            if (report->second.series == series && !contains(waiting, name)) {
                found[name].hosts[value].push_back(host.name);
                found[name].is_recent |= contains(report->second.recent, name);
            }
        }
    }
    return found;
}

void check_drift(Review& at)
{
    std::vector<std::string> lasting;
    std::vector<std::string> recent;
    for (const auto& [name, values] : values_by_setting(at)) {
        std::vector<std::string> parts;
        parts.reserve(values.hosts.size());
        for (const auto& [value, hosts] : values.hosts) {
            parts.push_back(cat("\"", printable(value), "\" on ", join(hosts, " and ")));
        }
        if (parts.size() > 1) {
            (values.is_recent ? recent : lasting).push_back(cat(name, " is ", join(parts, ", ")));
        }
    }
    if (!lasting.empty()) {
        const bool is_made_by_hand = std::ranges::all_of(
            at.seen.settings, [](const auto& each) { return each.second.description.empty(); });
        at.add(
            {"settings",
             cat("the application gets different settings from the hosts: ", join(lasting, "; ")),
             is_made_by_hand ? "give all hosts the same values, by SET GLOBAL and in their my.cnf"
                             : advise(
                                   "write the right values into <server default> of cluster.conf, "
                                   "or into <server HOST> for a host that should differ, then {}",
                                   mention("mmm_config apply"))});
    }
    if (!recent.empty()) {
        at.inform({"settings", cat("for a few minutes now, ", join(recent, "; "))});
    }
}

void check_descriptions(Review& at)
{
    ValuesOfHosts files;
    std::map<std::int64_t, std::vector<std::string>> by_apply;
    for (const auto& host : at.roles.hosts) {
        const auto report = at.seen.settings.find(host.name);
        if (host.running && report != at.seen.settings.end() &&
            !report->second.description.empty()) {
            files.hosts[report->second.description].push_back(host.name);
            files.is_recent |= contains(report->second.recent, description_path);
            by_apply[report->second.applied].push_back(host.name);
        }
    }
    if (files.hosts.size() < 2) {
        return;
    }
    if (by_apply.size() > 1) {
        const auto& outdated = by_apply.begin()->second;
        const auto& newest = by_apply.rbegin()->second.front();
        at.add(
            {"settings",
             cat("cluster.conf is out of date on ", join(outdated, " and ")),
             advise("on {}: {}", newest, to_run("mmm_config apply").on(newest))});
        return;
    }
    std::vector<std::string> groups;
    groups.reserve(files.hosts.size());
    for (const auto& [digest, hosts] : files.hosts) {
        groups.push_back(join(hosts, " and "));
    }
    std::ranges::sort(groups);
    Remark remark{
        "settings",
        cat("cluster.conf differs between ", join(groups, ", and ")),
        "mmm_config apply, on the host whose file is right"};
    files.is_recent ? at.inform(std::move(remark)) : at.add(std::move(remark));
}

} // namespace

std::vector<Rule> drift_rules()
{
    return {
        {"settings_differ",
         Weight::advice,
         check_drift,
         "A [setting](reference.md) that changes results or limits differs between the hosts, and "
         "none has changed it in the last 15 minutes"},
        {"description_differs",
         Weight::advice,
         check_descriptions,
         "A host has missed an `apply`, or the hosts' `cluster.conf` have differed for 15 minutes"},
    };
}

} // namespace mmm::model
