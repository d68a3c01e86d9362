// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a semi-sync acknowledgement is worth after a power cut. A replica acknowledges a transaction
// once it is in the relay log, which reaches the disk later (sync_relay_log). A host that has lost
// power may therefore lack acknowledged transactions until it has fetched them again from the
// writer. The same holds for a restarted MariaDB server, which discards its relay log. Pure.
#pragma once

#include "lib/model/server/server_facts.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// What is known of a host whose server has just started.
struct Restart {
    bool lost_power = false;   ///< the host went down while the previous server was running
    bool relay_synced = false; ///< the server is known to sync its relay log
    bool relay_files = false;  ///< relay log files exist on the disk
    /// True if the host has followed a writer since it last was the writer itself. It may have no
    /// link all the same, because the agent removes one whose relay log it has applied.
    bool has_followed = false;
};

/// Why a server that has just started may not show all that it had acknowledged.
enum class ReceivedDoubt {
    none,
    lost_power, ///< the end of its relay log may not have reached the disk
    unopened,   ///< MariaDB has a relay log, but could not read the files that point to it
};

/// `facts` is empty if the server could not be queried.
ReceivedDoubt doubt_after_restart(const std::optional<ServerFacts>& facts, const Restart& restart);

/// Such hosts, each with the most it can have had when it was lost, if the writer recorded that.
using UnprovenHosts = std::map<std::string, std::optional<Transactions>, std::less<>>;

/// Parses the values of the attribute "unproven", given by host.
UnprovenHosts parse_unproven(const std::map<std::string, std::string, std::less<>>& values);

} // namespace mmm::model
