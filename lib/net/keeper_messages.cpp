// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/keeper_messages.h"

#include <poll.h>
#include <sys/socket.h>

#include <cerrno>

namespace mmm::net {

void send_keeper_message(int socket, std::string_view text)
{
    ::send(socket, text.data(), text.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
}

std::string receive_keeper_message(int socket, Deadline deadline)
{
    pollfd arrival{socket, POLLIN, 0};
    while (::poll(&arrival, 1, static_cast<int>(deadline.remaining().count())) < 0 &&
           errno == EINTR) {
    }
    const auto size = ::recv(socket, nullptr, 0, MSG_PEEK | MSG_TRUNC | MSG_DONTWAIT);
    std::string text(size > 0 ? static_cast<std::size_t>(size) : 0, '\0');
    return ::recv(socket, text.data(), text.size(), MSG_DONTWAIT) == size ? text : std::string();
}

} // namespace mmm::net
