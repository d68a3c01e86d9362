// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_agentx: MMM-HA-MIB for the snmpd of this node.
#include "lib/base/log.h"
#include "lib/command/command_frame.h"
#include "lib/db/system_certificates.h"
#include "lib/tools/observe/snapshot_reader.h"
#include "snmp/agentx/agentx_agent.h"
#include "snmp/agentx/agentx_command_line.h"

namespace {

mmm::command::Outcome run(const mmm::monitoring::AgentxCommand& command)
{
    mmm::log::open_for_agent("mmm_agentx");
    mmm::db::skip_system_certificates();
    mmm::monitoring::SnapshotReader cache(command.resource, command.max_age);
    unsigned rendered = 0;
    mmm::model::MibValues values;
    const auto current = [&]() -> const mmm::model::MibValues& {
        const auto& snapshot = cache.get();
        if (rendered != cache.generation()) {
            values = mmm::model::mib_values(snapshot, command.max_age);
            rendered = cache.generation();
        }
        return values;
    };
    const auto served = mmm::monitoring::serve_mib(command.agentx, current);
    if (!served) {
        mmm::log::error(served.error().message);
    }
    return {.exit_status = served ? mmm::command::exit_done : mmm::command::exit_failed};
}

} // namespace

int main(int argc, char** argv)
{
    using namespace mmm::command;
    return run_main(
        "mmm_agentx",
        mmm::monitoring::parse_agentx_command(arguments_of(argc, argv), MMM_VERSION),
        run);
}
