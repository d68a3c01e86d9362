// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whole messages between processes of this host (unix(7), SOCK_SEQPACKET).
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/fd.h"
#include "lib/base/result.h"

#include <optional>
#include <string>
#include <string_view>

namespace mmm {

/// Replaces a socket that a dead process has left at the path. Only the owner may connect.
Result<Fd> listen_at(const std::string& path);

/// The next client of a listening socket. Errors: timeout.
Result<Fd> accept_client(int listener, Deadline deadline);

/// The result is not valid if no process listens at the path.
Fd connect_to(const std::string& path);

/// Returns false if the peer is gone, or does not take the message by the deadline.
bool send_whole(int socket, std::string_view message, Deadline deadline);

/// Empty if the peer is gone, or sends nothing by the deadline.
std::optional<std::string> receive_whole(int socket, Deadline deadline);

/// True if the peer has closed the connection.
bool has_left(int socket);

} // namespace mmm
