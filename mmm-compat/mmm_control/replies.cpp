// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/replies.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"
#include "mmm-compat/mmm_control/command_line.h"

#include <algorithm>
#include <array>

namespace mmm::control {

namespace {

constexpr std::string_view all = "all";
constexpr std::size_t check_width = 11; // "rep_threads", "rep_backlog"

std::string padded(std::string_view text, std::size_t width)
{
    std::string out(text);
    out.resize(std::max(out.size(), width), ' ');
    return out;
}

bool is_known(std::string_view check)
{
    return std::ranges::contains(model::check_names, check);
}

struct Widths {
    std::size_t host = 0;
    std::size_t check = 0;
};

std::string
row(const model::Host& host, std::string_view name, const model::Check& check, const Widths& widths)
{
    return cat(
        padded(host.name, widths.host),
        "  ",
        padded(name, widths.check),
        "  [last change: ",
        local_time(check.since),
        "]  ",
        printable(check.message));
}

std::string host_line(const model::MmmView& view, const model::Host& host)
{
    return cat(
        "  ",
        host.name,
        "(",
        host.address,
        ") ",
        host.mode == model::HostMode::master ? "master" : "slave",
        "/",
        to_text(host.state),
        ". Roles: ",
        join(roles_on(view, host.name), ", "),
        "\n");
}

/// MMM's line about a role's preferred host; empty for a role without one.
std::string preference_line(const model::ClusterRole& role)
{
    const auto& preferred = role.preferred_host;
    if (preferred.empty()) {
        return {};
    }
    if (role.is_on(preferred)) {
        return cat("# Role ", role.name, " is assigned to it's preferred host ", preferred, ".\n");
    }
    const auto configured =
        cat("# Role ", role.name, " has ", preferred, " configured as it's preferred host");
    const auto holder = role.holder();
    return holder.empty() ? cat(configured, ".\n")
                          : cat(configured, " but is assigned to ", holder, " at the moment.\n");
}

} // namespace

std::string show_reply(const model::MmmView& view, const std::vector<std::string>& warnings)
{
    std::string text;
    if (view.mode == model::MonitorMode::passive) {
        text += cat("# --- Monitor is in PASSIVE MODE ---\n# Cause: ", view.cause, "\n");
    }
    if (const auto source = view.standby_of(); !source.empty()) {
        std::vector<std::string> lags;
        for (const auto& host : view.hosts) {
            lags.push_back(cat(host.name, " ", model::lag_behind_source(host)));
        }
        text += cat("# Standby of ", source, ": ", join(lags, ", "), "\n");
    }
    for (const auto& warning : warnings) {
        text += cat("# Warning: ", warning, "\n");
    }
    for (const auto& host : view.hosts) {
        text += host_line(view, host);
    }
    for (const auto& role : view.roles) {
        text += preference_line(role);
    }
    return text;
}

Reply checks_reply(const model::MmmView& view, std::string_view host, std::string_view check)
{
    if (check != all && !is_known(check)) {
        return Refused{cat("ERROR: Unknown check '", check, "'!")};
    }
    if (host != all && view.find_host(host) == nullptr) {
        return Refused{cat("ERROR: Unknown host name '", host, "'!")};
    }
    Widths widths;
    widths.check = check == all ? check_width : 0;
    for (const auto& each : view.hosts) {
        widths.host = host == all ? std::max(widths.host, each.name.size()) : 0;
    }
    const bool single = host != all && check != all;
    std::string text;
    for (const auto& each : view.hosts) {
        if (host != all && host != each.name) {
            continue;
        }
        const auto checks = shown_checks(each);
        for (const auto name : model::check_names) {
            if (check == all || check == name) {
                text += cat(row(each, name, checks.find(name)->second, widths), single ? "" : "\n");
            }
        }
    }
    return Reply{text};
}

std::string local_time(std::int64_t seconds_since_epoch)
{
    return format_time(seconds_since_epoch, "%Y/%m/%d %H:%M:%S");
}

} // namespace mmm::control
