// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Resolves host names through this host's name service.
#pragma once

#include "lib/base/result.h"

#include <string>

namespace mmm::net {

/// Returns the address at which other hosts reach the host; IPv4 is preferred.
/// Errors: unreachable for an unknown name; bad_on_this_host when it has only loopback addresses,
/// as the local host has in Debian's /etc/hosts.
Result<std::string> resolve_host(const std::string& host);

} // namespace mmm::net
