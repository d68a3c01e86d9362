// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A TCP segment that arrives for an address after it has moved on to another host. Pure.
#pragma once

#include "lib/base/ip_address.h"
#include "lib/net/ethernet.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace mmm::net {

struct LateSegment {
    Family family = Family::ipv4;
    MacAddress sender_mac{};
    IpAddress sender{};
    std::uint16_t sender_port = 0;
    /// The headers of IP and TCP, with the lengths and checksums of a segment without data.
    std::vector<std::uint8_t> headers{};
    std::uint16_t server_port = 0;
};

/// Empty for frames that are truncated, are not TCP over IP, are fragments, or have no hops left.
/// The payload is dropped: the new host needs only the headers, to answer a connection attempt or
/// to reset a connection that it does not have.
std::optional<LateSegment> parse_late_segment(Octets frame);

/// Returns the frame that forwards the segment to the host that has the address now.
Frame frame_for(const LateSegment& segment, const MacAddress& own, const MacAddress& holder);

} // namespace mmm::net
