// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A subagent of snmpd that serves the subtree of MMM-HA-MIB.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/model/monitoring/mib_values.h"

#include <chrono>
#include <functional>
#include <string>

namespace mmm::monitoring {

struct AgentxSettings {
    /// Where snmpd listens for subagents, as net-snmp writes addresses; empty for its default.
    std::string socket;
    /// How often a lost snmpd is looked for.
    std::chrono::seconds ping_interval{5};
};

/// Waits for snmpd, seals this process (seal.h) as soon as it is connected, and serves what
/// `values` gives at each request. Returns when snmpd has gone, because a sealed process cannot
/// connect again. Errors: net-snmp refused the subtree.
Result<> serve_mib(const AgentxSettings& settings, std::function<const model::MibValues&()> values);

} // namespace mmm::monitoring
