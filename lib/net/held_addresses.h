// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The floating addresses that this host should have, noted below /run so that mmm_mond notices
// their removal.
#pragma once

#include "lib/base/result.h"
#include "lib/net/netlink.h"

#include <string>
#include <vector>

namespace mmm::net {

/// Does nothing on a host without a database, or without a name. `instance` is Pacemaker's name,
/// like "reader:1".
void note_held(
    const InterfaceAddress& address,
    const std::string& link,
    const std::string& instance,
    const std::string& writer_of);

struct HeldAddress {
    IpAddress address;
    std::string writer_of; ///< the agent's parameter
};

std::vector<HeldAddress> held_addresses();

/// Call this before the address is removed.
void forget_held(const IpAddress& address);

/// Returns the instances that have lost an address and could add it again now, each only once. A
/// start while the interface is still being restarted would fail, and keep the address off this
/// host.
Result<std::vector<std::string>> take_instances_to_restart(Netlink& netlink);

} // namespace mmm::net
