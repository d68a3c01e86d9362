// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/term/record_epoch.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

TEST(TheRecordsEpoch, IsCurrentInAClusterOfAReleasedVersion)
{
    for (const RecordEpoch& released : {RecordEpoch{0}, RecordEpoch{7}}) {
        EXPECT_TRUE(released.is_current("mysql"));
        const auto first = raised(released, EpochStep::amendment, "mysql");
        EXPECT_TRUE(first.is_current("mysql") && first.is_current("other"));
        EXPECT_FALSE(RecordEpoch{first.admin_epoch}.is_current("mysql")) << "pushed from then";
    }
}

TEST(TheRecordsEpoch, OfAPromotionOutweighsTheAmendmentsOfAWriterThatIsCutOff)
{
    RecordEpoch cut_off{2000, "2000"};
    const auto promoted = raised(cut_off, EpochStep::promotion, "mysql");
    for (int i = 0; i < 100; ++i) {
        cut_off = raised(cut_off, EpochStep::amendment, "mysql");
    }
    EXPECT_GT(promoted.admin_epoch, cut_off.admin_epoch);
}

TEST(TheRecordsEpoch, StaysOldAfterAPushUntilEachDatabaseHasRenewedItsRecords)
{
    auto epoch = raised({3000, "2000"}, EpochStep::amendment, "shop");
    EXPECT_FALSE(epoch.is_current("shop"));
    epoch = raised(epoch, EpochStep::renewal, "shop");
    EXPECT_TRUE(epoch.is_current("shop"));
    EXPECT_FALSE(epoch.is_current("blog"));
    EXPECT_EQ(
        raised(epoch, EpochStep::promotion, "blog"), (RecordEpoch{4002, "4002 only shop blog"}));
}

TEST(TheRecordsEpoch, NeverOverflows)
{
    EXPECT_EQ(raised({2147483600}, EpochStep::promotion, "mysql").admin_epoch, 2147483647);
}

} // namespace
} // namespace mmm::model
