// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Samples the replicas' TCP connections in a thread of its own, so that neither a slow query nor a
// slow cluster tool delays the finding that all of them are silent.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/ip_address.h"
#include "lib/base/result.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace mmm::mond {

class LinkWatch {
public:
    /// Runs in the thread when a silence begins, with the addresses of the silent replicas.
    using OnSilence = std::function<void(const std::vector<net::IpAddress>&)>;

    struct State {
        std::vector<net::IpAddress> addresses; ///< of each connection
        std::size_t open = 0;                  ///< how many of the connections are still open
        bool is_silent = false;
        std::int64_t heard_at_ms = 0; ///< the uptime of the last TCP acknowledgement on any of them
    };

    explicit LinkWatch(OnSilence on_silence);
    LinkWatch(const LinkWatch&) = delete;
    LinkWatch& operator=(const LinkWatch&) = delete;
    LinkWatch(LinkWatch&&) = delete;
    LinkWatch& operator=(LinkWatch&&) = delete;
    ~LinkWatch();

    /// Watches the connections to `port` that come from one of the `hosts` and `client_ports`, and
    /// returns their number. If there is none, the old ones are kept. Errors: the kernel's.
    Result<std::size_t> watch(
        std::uint16_t port,
        const std::vector<net::IpAddress>& hosts,
        const std::vector<std::uint16_t>& client_ports);

    void clear();

    /// State::is_silent stays false until a replica has been heard again.
    void ignore_this_silence();

    [[nodiscard]] State state() const;

    /// Returns early if the state has changed since the last call.
    void wait(Deadline deadline);

private:
    class Sampler;

    std::unique_ptr<Sampler> sampler_;
};

} // namespace mmm::mond
