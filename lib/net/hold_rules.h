// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The commands of nftables that hold back the packets between a server and its clients. Unlike a
// gate's table, a hold's has no owner: it outlives its process, and ends by a time-out. Pure.
#pragma once

#include "lib/base/ip_address.h"
#include "lib/net/gate_rules.h"

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::net {

struct Hold {
    unsigned port = 0;
    unsigned extra_port = 0; ///< 0 for none
    std::chrono::seconds lifetime{};
    std::vector<IpAddress> exempt = {};
    /// If set, only the answers to these connections are held.
    std::optional<ClientPorts> only = std::nullopt;
    /// The connections of applications on the exempt hosts, which are held all the same.
    ClientPorts on_exempt = {};
};

/// Begins or renews a hold in both directions: no KILL gets in, and no OK gets out. A renewal keeps
/// the senders, which are the connections whose statements were dropped.
std::string hold_rules(const Hold& hold);

/// Ends the hold of that port, and also works if there is none.
std::string release_rules(unsigned port);

/// Prints what senders_in() reads.
std::string list_senders_command(unsigned port);

std::string forget_senders_command(unsigned port);

ClientPorts senders_in(std::string_view listing);

} // namespace mmm::net
