// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// After an address has left this host, clients keep sending here until they learn its new host. TCP
// retries an unanswered connection attempt after a second at the earliest. So arriving segments are
// kept, and forwarded when the new host announces the address. The client then connects at once.
#pragma once

#include "lib/net/duplicate_detection.h"
#include "lib/net/packet_socket.h"

#include <vector>

namespace mmm::net {

class Parting {
public:
    /// Call it before the address is removed, so that no segment is missed. If it fails, clients
    /// just wait for TCP's own retry.
    void prepare(const AddressOnLink& leaving, Segments which = Segments::all);

    /// Starts forwarding in a background process. That process ends when the neighbours know the
    /// new host, when the address is back, or after ten seconds.
    void begin();

    /// Does the work of begin() in this process.
    void forward();

    /// For an address that stays on this host after all. Its clients are asked to repeat their
    /// connection attempts now, which Linux does since 5.6.
    void call_back(const IpAddress& address);

private:
    struct Leaving {
        AddressOnLink what;
        PacketSocket segments;
        PacketSocket holders;
    };

    static void pass_on(std::vector<Leaving>& all);

    std::vector<Leaving> all_;
    std::vector<Leaving>
        staying_; ///< kept open, since closing a packet socket takes many milliseconds
};

} // namespace mmm::net
