// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What an acknowledgement is worth after a power cut. A replica acknowledges what is in its relay
// log, and that reaches the disk later (sync_relay_log). A host that has lost its power since may
// lack what it had acknowledged, until it has fetched it again from the writer. So does a restarted
// server of MariaDB, which drops its relay log. Pure.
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
    bool lost_power = false;   ///< the host went down under the server that ran before
    bool relay_synced = false; ///< the server is known to sync what it receives
    bool relay_files = false;  ///< files of a relay log are on the disk
};

/// Why a server that has just started may not show all that it had acknowledged.
enum class ReceivedDoubt {
    none,
    lost_power, ///< the end of its relay log may not have reached the disk
    unopened,   ///< MariaDB has a relay log, and could not read the files that lead to it
};

/// `facts` is nothing when the server could not be asked.
ReceivedDoubt doubt_after_restart(const std::optional<ServerFacts>& facts, const Restart& restart);

/// The transient node attribute of such a host: "mmm-unproven-mysql".
std::string unproven_attribute(std::string_view resource);

/// Such hosts, and what each had at most when it was lost, if the writer has noted that.
using UnprovenHosts = std::map<std::string, std::optional<Transactions>, std::less<>>;

/// From the values of that attribute.
UnprovenHosts parse_unproven(const std::map<std::string, std::string, std::less<>>& values);

} // namespace mmm::model
