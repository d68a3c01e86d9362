// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A host that loses many packets is neither in Corosync's ring nor out of it, so the ring passes no
// renewals for any host. That host must therefore leave. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

namespace mmm::model {

/// Corosync's own pings over one link, since its start.
struct LinkPings {
    std::uint64_t sent = 0;
    std::uint64_t answered = 0;
};

/// By the other node's id and the link's number.
using PingCounts = std::map<std::uint32_t, std::map<std::uint32_t, LinkPings>>;

/// Gets samples only while the lease has run out, so a ring that works is never given up.
class PacketLoss {
public:
    [[nodiscard]] bool needs_sample(std::int64_t now_ms) const;

    void add(PingCounts counts, std::int64_t now_ms);

    /// True if in two periods in a row no node was reached without loss, and one at least with
    /// loss. A complete outage is left to Corosync, and its end shows in one period only.
    [[nodiscard]] bool is_this_hosts() const { return lossy_periods_ >= 2; }

private:
    PingCounts last_;
    std::optional<std::int64_t> last_ms_;
    int lossy_periods_ = 0;
};

} // namespace mmm::model
