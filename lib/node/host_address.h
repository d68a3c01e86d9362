// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Where the servers of the hosts are reached.
#pragma once

#include "lib/base/result.h"

#include <string>
#include <string_view>

namespace mmm::mysql {

struct Settings;

/// Nobody but the host itself reaches such an address.
bool is_loopback(std::string_view address);

/// The address under which other hosts reach the server of a host: from host_map, else what its
/// name resolves to, loopback excluded and IPv4 preferred. Where this host's name service knows
/// none, the address that the host has reported to the cluster.
Result<std::string> host_address(const Settings& settings, const std::string& host);

} // namespace mmm::mysql
