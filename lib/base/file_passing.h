// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// An open file handed from one process to another (SCM_RIGHTS of unix(7)).
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/fd.h"

#include <string>
#include <string_view>

namespace mmm {

/// Sends one message, with the open `file` unless that is -1. Returns false if there is no
/// receiver.
bool send_message(int socket, std::string_view text, int file = -1);

struct Message {
    std::string text;
    Fd file;
};

/// Returns the next message. Its text is empty if none arrives by the deadline, or the peer is
/// gone.
Message receive_message(int socket, Deadline deadline = Deadline::after({}));

} // namespace mmm
