// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Ends the connections on the server's Unix socket without the server's help. No packet filter sees
// these, and a KILL would make MariaDB confirm the commits that wait.
#pragma once

#include "lib/base/result.h"

#include <sys/types.h>

namespace mmm::mysql {

/// Shuts down the server's end of each such connection, except those of mmm-ha's programs.
/// The clients get an error, and never an answer. Returns how many there were. Errors:
/// no_permission if the kernel does not hand out the server's files (pidfd_getfd, Linux 5.6).
Result<int> disconnect_socket_clients(pid_t server);

} // namespace mmm::mysql
