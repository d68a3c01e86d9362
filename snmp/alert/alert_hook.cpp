// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "snmp/alert/alert_hook.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/foreign_text.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/tools/model/monitoring/hook_event.h"

#include <sys/resource.h>

#include <algorithm>
#include <cstdlib>
#include <string_view>

namespace mmm::monitoring {

namespace {

/// Leaves time for the look at the cluster, within the 30 s that Pacemaker gives an alert agent.
constexpr int longest_hook_seconds = 20;

/// A failover needs the processors first.
constexpr int hook_niceness = 10;

/// Empty when the value is taken.
std::string set_hook_option(Hook& hook, const std::string& name, const std::string& value)
{
    if (name == "program") {
        hook.program = value;
        return value.starts_with('/') ? "" : "program must be an absolute path, without arguments";
    }
    if (name == "target") {
        hook.target = value;
        return {};
    }
    if (name == "timeout") {
        const auto seconds = parse_number<int>(value).value_or(0);
        hook.timeout = std::chrono::seconds(seconds);
        return seconds >= 1 && seconds <= longest_hook_seconds
                   ? ""
                   : cat("timeout must be a number of seconds from 1 to ", longest_hook_seconds);
    }
    if (name == "events") {
        hook.events = split(value, ", \t");
        const bool are_known = std::ranges::all_of(hook.events, [](const std::string& event) {
            return std::ranges::contains(model::hook_event_names, event);
        });
        return are_known && !hook.events.empty()
                   ? ""
                   : cat("events must be some of ", join(model::hook_event_names, ", "));
    }
    return cat("\"", name, "\" is not a valid option in a group with program=");
}

std::string last_words(const ProgramOutput& output)
{
    constexpr std::size_t longest = 200;
    const auto lines = split(output.standard_error, "\r\n");
    return lines.empty() ? "" : cat(": ", whole_characters(lines.back(), longest));
}

} // namespace

bool is_hook(const config::OptionGroups& groups, const std::string& recipient)
{
    const auto group = groups.find(recipient);
    return group != groups.end() && group->second.contains("program");
}

Result<Hook> read_hook(const config::OptionGroups& groups, const std::string& recipient)
{
    Hook hook;
    for (const auto& [name, value] : groups.at(recipient)) {
        if (const auto fault = set_hook_option(hook, name, value); !fault.empty()) {
            return Error{
                Errc::bad_on_this_host, cat("could not use the group [", recipient, "]: ", fault)};
        }
    }
    return hook;
}

Result<> run_hook(const Hook& hook, const model::Notification& notification, Deadline deadline)
{
    if (!hook.events.empty() && !contains(hook.events, model::hook_event_name(notification.kind))) {
        return {};
    }
    // The program inherits these from this process, which has no other work left.
    const auto event = model::hook_event(notification, wall_clock());
    for (const auto& [name, value] : event.variables) {
        ::setenv(name.c_str(), value.c_str(), 1);
    }
    ::setenv("MMM_TARGET", hook.target.c_str(), 1);
    ::setpriority(PRIO_PROCESS, 0, hook_niceness);
    const auto done = run_program({hook.program}, deadline.within(hook.timeout), event.json);
    RETURN_IF_ERROR(done);
    if (done->exit_status != 0) {
        return Error{
            Errc::tool_failed,
            cat("\"",
                hook.program,
                "\" exited with status ",
                done->exit_status,
                last_words(*done))};
    }
    return {};
}

} // namespace mmm::monitoring
