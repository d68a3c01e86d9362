// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Messages between a program and the background process that keeps a table of nftables for it.
#pragma once

#include "lib/base/deadline.h"

#include <string>
#include <string_view>

namespace mmm::net {

/// The keeper's answer to commands that have worked. All its other answers are errors.
constexpr std::string_view done_message = "done";

/// `socket` is one of a pair of the type SOCK_SEQPACKET.
void send_keeper_message(int socket, std::string_view text);

/// Empty at the deadline, and when the other process has closed its end.
std::string receive_keeper_message(int socket, Deadline deadline);

} // namespace mmm::net
