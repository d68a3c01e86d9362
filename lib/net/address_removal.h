// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Removes an address from an interface without losing the interface's other addresses.
#pragma once

#include "lib/base/result.h"
#include "lib/net/netlink.h"

#include <string>
#include <vector>

namespace mmm::net {

/// Returns the addresses that the kernel may drop together with `victim`: the IPv4 addresses of the
/// same network on the same interface, if `victim` is the primary one (ip-sysctl,
/// promote_secondaries).
std::vector<InterfaceAddress>
endangered_by_removal(const InterfaceAddress& victim, const std::vector<InterfaceAddress>& present);

/// Removes one address and keeps all others, and so the interface's routes. If the kernel would
/// drop the network's other addresses, promote_secondaries is turned on during the removal. Any
/// address that is missing afterwards is put back. Call it under lock_network_namespace().
/// `link_name` is the interface that has the address.
Result<> remove_keeping_others(
    Netlink& netlink, const InterfaceAddress& victim, const std::string& link_name);

} // namespace mmm::net
