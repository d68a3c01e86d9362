// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/semi_sync_change.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

SemiSync semi_sync_with(std::uint64_t timeout_ms, unsigned waiting)
{
    return {
        .available = true,
        .source_enabled = true,
        .after_sync = true,
        .waits_alone = true,
        .timeout_ms = timeout_ms,
        .waiting = waiting,
        .must_wait_alone = true};
}

SemiSyncChange change_for(Durability durability, const SemiSync& semi_sync, int waited_ms = 0)
{
    return choose_semi_sync_change(
        semi_sync, durability, std::chrono::seconds(1), std::chrono::milliseconds(waited_ms));
}

TEST(DurabilityAvailable, ReleasesCommitsThatHaveWaitedLongerThanItsTimeOut)
{
    EXPECT_EQ(
        change_for(Durability::available, semi_sync_with(acknowledgement_forever_ms, 3), 1001),
        SemiSyncChange::release);
    EXPECT_EQ(
        change_for(Durability::available, semi_sync_with(1000, 1), 3000), SemiSyncChange::release)
        << "the commit began before the time-out was set";
    EXPECT_EQ(
        change_for(Durability::available, semi_sync_with(1000, 1), 1000), SemiSyncChange::none);
}

TEST(DurabilityAvailable, NeedsTheRecordOnlyWhereCommitsWaitedWithoutLimit)
{
    for (const unsigned waiting : {0U, 5U}) {
        EXPECT_EQ(
            change_for(Durability::available, semi_sync_with(acknowledgement_forever_ms, waiting)),
            SemiSyncChange::relax);
        EXPECT_EQ(
            change_for(Durability::available, semi_sync_with(500, waiting)),
            SemiSyncChange::correct);
    }
    auto switched_off = semi_sync_with(acknowledgement_forever_ms, 0);
    switched_off.source_enabled = false;
    EXPECT_EQ(change_for(Durability::available, switched_off), SemiSyncChange::correct);
    EXPECT_EQ(change_for(Durability::available, SemiSync{}), SemiSyncChange::none);
}

TEST(DurabilityLossless, ReleasesNoCommitAndTakesEffectUnderLoad)
{
    EXPECT_EQ(
        change_for(Durability::lossless, semi_sync_with(acknowledgement_forever_ms, 3), 600000),
        SemiSyncChange::none);
    EXPECT_EQ(
        change_for(Durability::lossless, semi_sync_with(1000, 3), 600000), SemiSyncChange::correct);
}

} // namespace
} // namespace mmm::model
