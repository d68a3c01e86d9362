// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The kernel's TCP counters. Reading one costs a hundredth of listing the connections.
#pragma once

#include "lib/base/reread_file.h"

#include <cstdint>
#include <optional>
#include <string_view>

namespace mmm::net {

/// Returns how many connections this host has accepted since boot (PassiveOpens), from the text of
/// /proc/net/snmp. Empty if the text lacks that counter.
std::optional<std::uint64_t> parse_accepted_connections(std::string_view counters);

/// Reads that counter for the network namespace of the thread that constructs this object.
class AcceptedConnections {
public:
    std::optional<std::uint64_t> count() { return parse_accepted_connections(counters_.text()); }

private:
    RereadFile counters_{"/proc/thread-self/net/snmp"};
};

} // namespace mmm::net
