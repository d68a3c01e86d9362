// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "snmp/agentx/agentx_command_line.h"

#include "lib/base/cat.h"
#include "lib/command/command_frame.h"

namespace mmm::monitoring {

Result<AgentxCommand>
parse_agentx_command(const std::vector<std::string>& arguments, const std::string& version)
{
    AgentxCommand parsed;
    auto max_age = cat(parsed.max_age.count());
    auto ping_interval = cat(parsed.agentx.ping_interval.count());
    command::Program program{
        {"mmm_agentx",
         "Serves MMM-HA-MIB as a subagent of snmpd, in the foreground; see mmm_agentx(8)."},
        version};
    program.repetition = command::Repetition::last_counts;
    program.add("--resource", &parsed.resource, "the database's resource, if there are several");
    program.add("--socket", &parsed.agentx.socket, "the AgentX address of snmpd");
    program.add("--max-age", &max_age, "seconds for which the cluster's state is cached");
    program.add("--ping-interval", &ping_interval, "seconds between two pings of snmpd");
    program.chosen = [&]() -> Result<> {
        const auto age = command::parse_seconds("--max-age", max_age, 0);
        RETURN_IF_ERROR(age);
        const auto interval = command::parse_seconds("--ping-interval", ping_interval, 1);
        RETURN_IF_ERROR(interval);
        parsed.max_age = *age;
        parsed.agentx.ping_interval = *interval;
        return {};
    };
    return command::parse_into(parsed, program, arguments);
}

} // namespace mmm::monitoring
