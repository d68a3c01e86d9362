// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/packet_loss.h"

#include <gtest/gtest.h>

#include <utility>
#include <vector>

namespace mmm::model {
namespace {

using AnswersOfTwo = std::pair<std::uint64_t, std::uint64_t>;

/// In each period ten pings go to each of two nodes.
bool leaves_after(const std::vector<AnswersOfTwo>& periods, std::int64_t period_ms = 2000)
{
    PacketLoss loss;
    PingCounts counts{{1, {{0, {}}}}}; // the host's link to itself has no pings
    std::int64_t now_ms = 0;
    loss.add(counts, now_ms);
    for (const auto& [first, second] : periods) {
        counts[2][0] = {counts[2][0].sent + 10, counts[2][0].answered + first};
        counts[3][0] = {counts[3][0].sent + 10, counts[3][0].answered + second};
        now_ms += period_ms;
        loss.add(counts, now_ms);
    }
    return loss.is_this_hosts();
}

TEST(PacketLoss, IsThisHostsIfNoNodeIsReachedWell)
{
    EXPECT_TRUE(leaves_after({{5, 4}, {6, 8}}));
    EXPECT_TRUE(leaves_after({{5, 0}, {6, 0}}));
}

TEST(PacketLoss, IsAnotherHostsIfOneNodeIsReachedWell)
{
    EXPECT_FALSE(leaves_after({{5, 10}, {6, 9}, {4, 10}}));
}

TEST(PacketLoss, IsNotAnOutageOrItsEnd)
{
    EXPECT_FALSE(leaves_after({{0, 0}, {0, 0}, {0, 0}}));
    EXPECT_FALSE(leaves_after({{3, 3}, {0, 0}, {4, 4}}));
}

TEST(PacketLoss, IsNotInferredFromOutagesThatAreFarApart)
{
    EXPECT_FALSE(leaves_after({{5, 5}, {5, 5}, {5, 5}}, 60000));
}

} // namespace
} // namespace mmm::model
