// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// MMM's four checks of a host, filtered by the trap period. Pure.
#pragma once

#include "lib/model/host/host_observation.h"
#include "lib/model/host/host_report.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace mmm::model {

/// Since when a check has been failing without a break, in milliseconds of the host's uptime.
using FailingSince = std::map<std::string, std::int64_t, std::less<>>;

struct CheckMemory {
    Checks results;
    FailingSince failing_since;
    /// When any result changed last, in milliseconds of the host's uptime.
    std::int64_t changed_ms = 0;
    /// True if the server was started since the checks last ran. A failure in the next run then
    /// counts at once, so a host that returns far behind serves no clients meanwhile.
    bool fresh = true;

    bool operator==(const CheckMemory&) const = default;

    /// True if the check has run and failed.
    [[nodiscard]] bool failed(std::string_view name) const;
    /// True if all four checks have run and none failed.
    [[nodiscard]] bool all_ok() const;
};

/// A check that cannot be evaluated now keeps its result: replication while there is no writer, or
/// a lag that the server does not know. The check "mysql" fails at once, because Pacemaker acts at
/// once.
CheckMemory judge_checks(CheckMemory before, const HostObservation& seen, const StateRules& rules);

/// True if the only problem with the server's replication is that its source does not answer.
bool waits_for_source(const ServerFacts& facts);

/// What is wrong with the replication of a server, in one line.
std::string replication_trouble(const ServerFacts& facts);

} // namespace mmm::model
