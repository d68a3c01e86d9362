// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps this host's database server from connecting to another one, for a moment.
#pragma once

#include "lib/base/result.h"
#include "lib/net/tcp_connection.h"

#include <functional>

namespace mmm::net {

/// Calls `work`. Meanwhile, but for five seconds at most, the kernel refuses this host's new
/// connections to `remote`, except those of root. It also stops doing so when the caller is killed.
/// Errors, without a call of `work`: those of run_filter_commands().
Result<> with_refused_attempts(const TcpEndpoint& remote, const std::function<void()>& work);

} // namespace mmm::net
