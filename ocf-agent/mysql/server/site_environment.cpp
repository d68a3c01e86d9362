// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/server/site_environment.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/replace_file.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/model/stored/stored_state.h"

#include <sys/stat.h>

#include <algorithm>

namespace mmm::mysql {

namespace {

/// Each server that the agent starts has it.
constexpr std::string_view option_of_agent = "--loose-init-rpl-role=";

bool is_of_site(const std::string& variable)
{
    const auto is_meant = [&](std::string_view name) { return variable.starts_with(name); };
    return !variable.contains('\n') &&
           std::ranges::any_of(split("TZ= LD_PRELOAD= MALLOC_ TCMALLOC_ TMPDIR="), is_meant);
}

} // namespace

void keep_site_environment(const Settings& settings, pid_t server)
{
    const auto path = model::stored_path("mysql-R.environment", settings.resource);
    const auto arguments = read_whole_file(cat("/proc/", server, "/cmdline"));
    if (version_of(path) || arguments.contains(option_of_agent)) {
        return;
    }
    std::string lines;
    for (const auto& each : split(read_whole_file(cat("/proc/", server, "/environ")), {"\0", 1})) {
        lines += is_of_site(each) ? each + "\n" : "";
    }
    if (!lines.empty()) {
        log::notice(
            cat("the server has these variables, and keeps them at its next starts (see ",
                path,
                "): ",
                join(split(lines, "\n"), " ")));
        log::failure(replace_file(path, lines, S_IRUSR | S_IWUSR, Lasting::durable));
    }
}

std::vector<std::string> site_environment(const Settings& settings, bool starts_as_root)
{
    auto variables = split(
        read_whole_file(model::stored_path("mysql-R.environment", settings.resource)), "\r\n");
    std::erase_if(variables, [&](const std::string& each) {
        const bool is_unsafe = starts_as_root && !each.starts_with("TZ=");
        if (is_unsafe) {
            log::warning(cat("the server starts as root, and so without ", each));
        }
        return is_unsafe || each.starts_with('#');
    });
    return variables;
}

} // namespace mmm::mysql
