// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The server as a process: find it, start it, end it.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/node/settings.h"

#include <sys/types.h>

#include <optional>
#include <string>

namespace mmm::mysql {

/// The number in the pid file, whether or not that process exists.
std::optional<pid_t> pid_from_file(const Settings& settings);

/// Finds this instance's server, whoever started it. Tries the pid file, then the process that
/// listens on the socket, then the process that works in the data directory: during crash recovery
/// a server has neither pid file nor socket. Empty if there is no such process, or it was killed
/// and is stuck in the kernel.
std::optional<pid_t> find_server(const Settings& settings);

/// Finds a server of this instance that was killed and still holds its files (is_left_in_kernel).
std::optional<pid_t> find_killed_server(const Settings& settings);

/// Returns the version of the server that would be launched. Empty if its program does not report
/// one.
std::string installed_version(const Settings& settings);

/// What crash recovery does with transactions that are in the binary log but not committed.
enum class Recovery {
    commit,   ///< this host may be the only one to have them
    roll_back ///< another host is the writer, and has all of them that were acknowledged
};

/// Starts the server in its own session, read-only, with replication and events off: only promote
/// makes a server writable. Returns the process id at once, before the server is ready. Only
/// MariaDB can roll back (its option init-rpl-role=SLAVE, see MDEV-33465). The server's output is
/// kept where possible (server_log.h).
Result<pid_t> launch_server(const Settings& settings, Recovery recovery);

/// True while the process has not ended; false for a zombie.
bool is_alive(pid_t pid);

/// True if the server that this process launched was killed, and did not exit by itself.
bool was_killed(pid_t pid);

/// True if the start has not got far enough for clients to connect: the server neither listens on
/// its socket nor is in its pid file. In that phase MariaDB may ignore SIGTERM and hang.
bool is_out_of_reach(const Settings& settings, pid_t pid);

/// Ends a program that would restart the server (mysqld_safe). Call this before ending the server.
void end_supervisor(pid_t server);

/// True if mysqld_safe would restart the server, in any state, unless end_supervisor() is called.
bool has_supervisor(pid_t server);

/// Sends SIGTERM, on which the server shuts down.
void ask_server_to_end(pid_t pid);

/// Waits for the end of the process. False if it still runs at the deadline.
bool has_ended_by(pid_t pid, Deadline deadline);

/// True if the process has a TCP socket, listening or connected, or if that cannot be seen.
bool has_network_connection(pid_t pid);

/// Ends the server: SIGTERM, and SIGKILL at kill_at. Fails with Errc::timeout when it has not gone
/// at the deadline.
Result<> end_server(const Settings& settings, pid_t pid, Deadline kill_at, Deadline deadline);

/// Kills the server with SIGKILL at once. A server that is still stuck in the kernel after a second
/// (is_left_in_kernel) counts as ended, since it does nothing any more. Its client connections are
/// ended for it.
Result<> kill_server(const Settings& settings, pid_t pid, Deadline deadline);

} // namespace mmm::mysql
