// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/copy_effort.h"
#include "lib/tools/model/copies/kept_copy.h"
#include "lib/tools/model/copies/work_progress.h"

#include <gmock/gmock.h>

namespace mmm::model::long_work_test {

using testing::HasSubstr;

constexpr std::uint64_t mib = 1U << 20U;
constexpr std::uint64_t gib = 1U << 30U;

TEST(ACopyBesideAServer, GetsHalfOfWhatIsAvailableAndNoMoreThanItsDataNeeds)
{
    EXPECT_EQ(usual_memory(20 * gib, 1000 * gib), 10 * gib);
    EXPECT_EQ(usual_memory(20 * gib, 2 * gib + 5), 2 * gib);
    EXPECT_EQ(usual_memory(0, 1000 * gib), 128 * mib);
    EXPECT_EQ(usual_threads(0), 1U);
    EXPECT_EQ(usual_threads(6), 3U);
    EXPECT_EQ(usual_threads(96), 4U);
}

TEST(AnAmountOfMemory, NeedsAUnitAndRoomForAServer)
{
    EXPECT_EQ(*parse_memory("8G"), 8 * gib);
    EXPECT_EQ(*parse_memory("512 MiB"), 512 * mib);
    EXPECT_EQ(*parse_memory(""), 0U);
    for (const auto* text : {"8", "0G", "-1G", "800K", "1.5G", "8GG", "G"}) {
        EXPECT_FALSE(parse_memory(text)) << text;
    }
}

TEST(TheProgressOfAComparison, TrustsNoEstimateThatItHasPassed)
{
    EXPECT_EQ(rows_progress_text(2500, 10000, 50), "25 % of about 10000 rows, 3 min left");
    EXPECT_EQ(rows_progress_text(12000, 10000, 50), "12000 rows");
    EXPECT_EQ(rows_progress_text(0, 0, 0), "0 rows");
}

TEST(AProcess, DoesNotWorkByTickingAndLogging)
{
    const ProcessWork before{5 * gib, 1000};
    EXPECT_FALSE(has_worked(before, {5 * gib + 4000, 1009}));
    EXPECT_FALSE(has_worked(before, {})) << "it has ended";
    EXPECT_TRUE(has_worked(before, {5 * gib + mib, 1000}));
    EXPECT_TRUE(has_worked(before, {5 * gib, 1030}));
}

TEST(ABacklog, IsWaitedForWhileItShrinks)
{
    StalledBacklog watch(std::chrono::milliseconds(300));
    for (std::int64_t now = 0; now <= 9000; now += 200) {
        EXPECT_FALSE(watch.has_stalled(static_cast<std::uint64_t>(10000 - now), now));
    }
    EXPECT_FALSE(watch.has_stalled(5000, 9100));
    EXPECT_FALSE(watch.has_stalled(std::nullopt, 9200));
    EXPECT_TRUE(watch.has_stalled(1000, 9300));
}

const KeptCopy kept{
    "M2", CopyWay::mariadb_backup, 1797568200, {7, 0}, false, {"app/t.frm", "app/t.ibd"}};

TEST(AKeptCopy, IsKnownOnlyByItsWholeNote)
{
    const auto text = kept.to_text();
    EXPECT_EQ(*KeptCopy::parse(text), kept);
    for (std::size_t size = 0; size + 1 < text.size(); ++size) {
        EXPECT_FALSE(KeptCopy::parse(text.substr(0, size))) << size;
    }
}

TEST(AKeptCopy, IsOfNoUseAfterATermOfItsHostOrARestore)
{
    EXPECT_TRUE(kept.check_usable({7, 0}));
    EXPECT_THAT(kept.check_usable({9, 0}).error().message, HasSubstr("has been the writer"));
    EXPECT_THAT(kept.check_usable({7, 1797569999}).error().message, HasSubstr("has been restored"));
    auto half_prepared = kept;
    half_prepared.way = CopyWay::xtrabackup;
    EXPECT_FALSE(half_prepared.check_usable({7, 0}));
}

} // namespace mmm::model::long_work_test
