// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_clone: gives a host of the cluster the data of another one.
#include "lib/base/cat.h"
#include "lib/base/surroundings.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/command/command_frame.h"
#include "lib/tools/copies/program_signals.h"
#include "mmm-compat/mmm_clone/automatic_rebuild.h"
#include "mmm-compat/mmm_clone/clone_command_line.h"
#include "mmm-compat/mmm_clone/mmm_arguments.h"
#include "mmm-compat/mmm_clone/run_clone.h"
#include "mmm-compat/mmm_clone/running_cluster.h"

#include <optional>

namespace {

using namespace mmm;

constexpr auto program_name = "mmm_clone";

command::Words cluster_nodes()
{
    command::Words names;
    for (const auto& node : cluster::PacemakerTools()
                                .read_nodes(Deadline::after(std::chrono::seconds(1)))
                                .value_or({})) {
        names.push_back(node.name);
    }
    return names;
}

/// MMM's options still work. A note says what they mean today.
Result<clone::CloneCommand> read_command(command::Words arguments)
{
    if (!command::asks_for_completion(arguments)) {
        auto translated = clone::translate_mmm_arguments(arguments, mmm::host_name());
        RETURN_IF_ERROR(translated);
        if (*translated) {
            for (const auto& note : (*translated)->notes) {
                command::print_message(program_name, cat("note: ", note));
            }
            arguments = std::move((*translated)->arguments);
        }
    }
    return clone::parse_clone_command(arguments, MMM_VERSION, cluster_nodes);
}

command::Outcome run(const clone::CloneCommand& parsed)
{
    clone::RunningCluster cluster;
    const auto done = parsed.is_automatic ? clone::rebuild_when_safe(parsed, cluster)
                                          : clone::run_clone(parsed, cluster);
    return with_json_failure(command::outcome_of(done), parsed.json);
}

} // namespace

int main(int argc, char** argv)
{
    return command::run_main(
        program_name, read_command(command::arguments_of(argc, argv)), [](const auto& parsed) {
            return copies::outlast_terminal(program_name, [&] { return run(parsed); });
        });
}
