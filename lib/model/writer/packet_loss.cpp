// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/packet_loss.h"

#include <utility>

namespace mmm::model {

namespace {

constexpr std::int64_t ping_period_ms = 2000;
constexpr std::int64_t longest_ping_period_ms = 15000;
/// With a long token Corosync pings rarely, so a period lasts until there are enough pings.
constexpr std::uint64_t least_pings = 8;

struct PingPeriod {
    bool is_long_enough = true;
    bool has_clean_link = false;
    bool has_lossy_link = false;
};

PingPeriod period_between(PingCounts before, const PingCounts& after)
{
    PingPeriod period;
    for (const auto& [node, links] : after) {
        for (const auto& [link, now] : links) {
            const auto& then = before[node][link];
            const auto sent = now.sent - then.sent;
            const auto answered = now.answered - then.answered;
            if (sent > 0) {
                const bool is_clean = answered + 1 >= sent; // one may be on its way
                period.is_long_enough &= sent >= least_pings;
                period.has_clean_link |= is_clean;
                period.has_lossy_link |= !is_clean && answered > 0;
            }
        }
    }
    return period;
}

} // namespace

bool PacketLoss::needs_sample(std::int64_t now_ms) const
{
    return !last_ms_ || now_ms - *last_ms_ >= ping_period_ms;
}

void PacketLoss::add(PingCounts counts, std::int64_t now_ms)
{
    const bool continues = last_ms_ && now_ms - *last_ms_ <= longest_ping_period_ms;
    const auto period = continues ? period_between(last_, counts) : PingPeriod();
    if (period.is_long_enough) {
        lossy_periods_ = period.has_lossy_link && !period.has_clean_link ? lossy_periods_ + 1 : 0;
        last_ = std::move(counts);
        last_ms_ = now_ms;
    }
}

} // namespace mmm::model
