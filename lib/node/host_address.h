// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The addresses of the hosts' servers.
#pragma once

#include "lib/base/result.h"

#include <string>
#include <string_view>

namespace mmm::mysql {

struct Settings;

/// True for an address that only the host itself can reach.
bool is_loopback(std::string_view address);

/// Returns the address at which other hosts reach a host's server. It comes from host_map, else
/// from resolving the name (loopback excluded, IPv4 preferred). If the name does not resolve here,
/// it is the address that the host has reported to the cluster.
Result<std::string> host_address(const Settings& settings, const std::string& host);

} // namespace mmm::mysql
