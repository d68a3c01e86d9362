// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/adapters/fencer.h"

#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"

namespace mmm::cluster {

Result<std::map<std::string, std::vector<std::string>>> read_fence_targets(
    const std::string& tools, const std::vector<model::ClusterNode>& nodes, Deadline deadline)
{
    std::map<std::string, std::vector<std::string>> targets;
    for (const auto& node : nodes) {
        const auto output =
            run_program({cat(tools, "/stonith_admin"), cat("--list=", node.name)}, deadline);
        RETURN_IF_ERROR(output);
        if (output->exit_status != 0) {
            return Error{Errc::tool_failed, cat("stonith_admin: ", trim(output->standard_error))};
        }
        // One device on each line, and then "2 fence devices found".
        for (const auto& line : split(output->standard_output, "\n")) {
            if (const auto words = split(line); words.size() == 1) {
                targets[words.front()].push_back(node.name);
            }
        }
    }
    return targets;
}

} // namespace mmm::cluster
