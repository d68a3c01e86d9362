// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/disk_usage.h"

#include <gtest/gtest.h>

namespace mmm::model {

namespace {

constexpr std::uint64_t one_gib = std::uint64_t{1} << 30;

TEST(ADisk, IsLowBelowATenthUnlessThatIsStillMuch)
{
    EXPECT_EQ(judge_room({.size = 100 * one_gib, .free = 10 * one_gib}), DiskRoom::enough);
    EXPECT_EQ(judge_room({.size = 100 * one_gib, .free = 9 * one_gib}), DiskRoom::low);
    EXPECT_EQ(judge_room({.size = 8000 * one_gib, .free = 400 * one_gib}), DiskRoom::enough);
    EXPECT_EQ(judge_room({.size = 8000 * one_gib, .free = 99 * one_gib}), DiskRoom::low);
    EXPECT_EQ(judge_room({.size = 8000 * one_gib, .free = 4096}), DiskRoom::full);
}

TEST(ADisk, RecoversOnlyWithAMargin)
{
    const auto after = [](DiskRoom room, std::uint64_t free) {
        return judge_room({.size = 100 * one_gib, .free = free, .room = room});
    };
    EXPECT_EQ(after(DiskRoom::low, 11 * one_gib), DiskRoom::low);
    EXPECT_EQ(after(DiskRoom::low, 12 * one_gib), DiskRoom::enough);
    EXPECT_EQ(after(DiskRoom::full, 12 * least_disk_space), DiskRoom::full);
    EXPECT_EQ(after(DiskRoom::full, one_gib), DiskRoom::low);
}

TEST(ADisk, IsToldAgainOnlyAfterARealChange)
{
    const DiskSpace told{.directory = "/data", .size = 1000 * one_gib, .free = 200 * one_gib};
    auto now = told;
    now.free -= one_gib;
    EXPECT_FALSE(is_worth_telling({told}, {now}));
    now.room = DiskRoom::low;
    EXPECT_TRUE(is_worth_telling({told}, {now}));
    now = told;
    now.free -= 2 * one_gib;
    EXPECT_TRUE(is_worth_telling({told}, {now}));
    EXPECT_TRUE(is_worth_telling({}, {told}));
}

TEST(Disks, AreReadAsTheyWereWritten)
{
    const std::vector<DiskSpace> disks{
        {.directory = "/a;directory=b", .has_data = true, .size = 9, .free = 5},
        {"/logs", false, true, "/logs/bin", 9, 0, DiskRoom::full}};
    EXPECT_EQ(parse_disks(encode_disks(disks)), disks);
    EXPECT_TRUE(parse_disks("directory=/data;size=9;room=enough").empty());
}

} // namespace

} // namespace mmm::model
