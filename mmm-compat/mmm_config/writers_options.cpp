// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/writers_options.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"

namespace mmm::config_tool {

std::vector<std::string>
find_missing_paths(const WholePlan& plan, const Reports& reports, HostShell& shell)
{
    std::vector<std::string> obstacles;
    for (const auto& [name, writer] : plan.models) {
        const auto paths = values_of(*reports.at(writer), "paths");
        const auto missing = shell.run(
            name,
            R"(while read -r option path; do [ -e "$path" ] || printf '%s %s\n' "$option" "$path"; done)",
            paths.empty() ? "" : cat(join(paths, "\n"), "\n"));
        for (const auto& line : split(missing ? missing->text : "", "\n")) {
            const auto blank = line.find(' ');
            obstacles.push_back(formatted(
                "{0} lacks {1}, which the {2} of {3} needs. Copy or create it on {0}, or give {0} "
                "its own value in <server {0}>",
                name,
                line.substr(blank + 1),
                line.substr(0, blank),
                writer));
        }
    }
    return obstacles;
}

Result<> deliver_writers_options(const WholePlan& plan, const Reports& reports, HostShell& shell)
{
    for (const auto& [name, writer] : plan.models) {
        RETURN_IF_ERROR(shell.demand(
            name,
            command_to_write(model::stored_path("settings-of-writer"), "600"),
            join(values_of(*reports.at(writer), "options"), "\n")));
    }
    return {};
}

} // namespace mmm::config_tool
