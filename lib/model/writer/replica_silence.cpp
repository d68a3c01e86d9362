// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/replica_silence.h"

#include <algorithm>

namespace mmm::model {

std::chrono::milliseconds silence_limit(std::chrono::milliseconds round_trip)
{
    constexpr std::chrono::milliseconds longest_delayed_acknowledgement{50};
    return std::max(longest_delayed_acknowledgement + round_trip, 3 * round_trip);
}

void LinkSilence::add(const std::optional<LinkSample>& sample, std::int64_t now_ms)
{
    if (!sample) {
        waiting_since_ms_ = waiting_since_ms_.value_or(now_ms);
        return;
    }
    limit_ = silence_limit(sample->round_trip);
    if (!sample->awaits_acknowledgement) {
        waiting_since_ms_.reset();
        return;
    }
    // The kernel reports only the latest send, so an earlier sample may know of an older one.
    const auto sent_ms = now_ms - sample->since_sent.count();
    const auto acknowledged_ms = now_ms - sample->since_acknowledged.count();
    constexpr std::int64_t kernel_tick_ms = 10; // the coarsest clock that Linux keeps these by
    const bool is_same_wait =
        waiting_since_ms_ && acknowledged_ms <= *waiting_since_ms_ + kernel_tick_ms;
    waiting_since_ms_ = std::max(acknowledged_ms, is_same_wait ? *waiting_since_ms_ : sent_ms);
}

std::optional<std::int64_t> LinkSilence::silent_at_ms() const
{
    return waiting_since_ms_.transform([this](auto since_ms) { return since_ms + limit_.count(); });
}

bool must_block_clients(const SilentReplicas& silence)
{
    return silence.contact != Contact::present ||
           (silence.confirms_killed_commits && silence.is_any_a_member &&
            !silence.may_continue_alone);
}

} // namespace mmm::model
