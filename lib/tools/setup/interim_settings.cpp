// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/interim_settings.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/restart_changes.h"
#include "lib/tools/setup/leave_plan.h"

namespace mmm::config_tool {

namespace {

constexpr std::string_view role_heading = "# The server's role until then.\n";

std::string option_in(const std::string& line)
{
    constexpr std::string_view loose = "loose_";
    const auto name = line.substr(0, line.find_first_of(" ="));
    return name.starts_with(loose) ? name.substr(loose.size()) : name;
}

bool is_of_role(const std::string& option)
{
    return contains(
        split("read_only super_read_only skip_slave_start skip_replica_start event_scheduler"),
        option);
}

/// These can stop a link that the site has set up, or give two writable masters the same keys.
bool needs_the_clusters_links(const std::string& option)
{
    return contains(
        split(
            "gtid_strict_mode binlog_format slave_net_timeout replica_net_timeout "
            "auto_increment_increment auto_increment_offset"),
        option);
}

} // namespace

std::string interim_settings(std::string_view settings, std::string_view present)
{
    std::string text;
    for (const auto& line : split(settings, "\n")) {
        const auto option = option_in(line);
        const bool waits = is_of_role(option) || needs_the_clusters_links(option);
        text += cat(waits ? held_back_mark : "", line, "\n");
    }
    std::string role;
    for (const auto& line :
         split(is_plain_replication(present) || are_interim(present) ? present : "", "\n")) {
        role += is_of_role(option_in(line)) ? cat(line, "\n") : "";
    }
    return cat(text, role.empty() ? "" : role_heading, role);
}

bool are_interim(std::string_view settings)
{
    return settings.contains(held_back_mark);
}

std::string final_settings(std::string_view settings)
{
    std::string text(settings.substr(0, settings.find(role_heading)));
    for (auto at = text.find(held_back_mark); at != std::string::npos;
         at = text.find(held_back_mark)) {
        text.erase(at, held_back_mark.size());
    }
    return text;
}

model::ServerVariables with_settings(model::ServerVariables variables, std::string_view settings)
{
    for (const auto& line : split(final_settings(settings), "\n")) {
        const auto option = option_in(line);
        const auto sign = line.find('=');
        const bool is_switch = sign == std::string::npos || option == "log_bin";
        for (const auto& name : {option, model::modern_name(option)}) {
            const auto value =
                is_switch ? "ON" : trim(std::string_view(line).substr(sign + 1), " \"");
            // The server's own spelling stays, since it is compared with other servers' values.
            if (variables.contains(name) && !is_of_role(option) &&
                (is_switch || !model::is_in_force(value, variables[name]))) {
                variables[name] = value;
            }
        }
    }
    return variables;
}

} // namespace mmm::config_tool
