// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/tcp_knock.h"

#include "lib/net/socket_address.h"

#include <poll.h>
#include <sys/socket.h>

#include <cerrno>

namespace mmm::net {

Knock::Knock(const IpAddress& address, std::uint16_t port)
{
    const auto target = socket_address(address, port);
    socket_ = Fd(::socket(target.storage.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    if (!socket_.valid() || ::connect(socket_.get(), target.generic(), target.size) != 0) {
        failure_ = errno;
    }
}

int Knock::outcome(Deadline deadline) const
{
    if (failure_ != EINPROGRESS) {
        return failure_;
    }
    pollfd wait{.fd = socket_.get(), .events = POLLOUT, .revents = 0};
    const int ready = ::poll(&wait, 1, static_cast<int>(deadline.remaining().count()));
    int failure = 0;
    socklen_t size = sizeof failure;
    // Also after a timeout, because the kernel may have noted an ICMP error and tried again.
    if (ready < 0 || ::getsockopt(socket_.get(), SOL_SOCKET, SO_ERROR, &failure, &size) != 0) {
        return errno;
    }
    return ready == 0 && failure == 0 ? ETIMEDOUT : failure;
}

} // namespace mmm::net
