// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/whole_file.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm {

TEST(AWholeFile, IsReadAlthoughItsSizeIsUnknown)
{
    EXPECT_THAT(read_whole_file("/proc/self/status"), testing::HasSubstr("\nPPid:"));
}

// This file opens and then refuses the read, as do the files of a process that has just ended.
TEST(AWholeFile, OfAProcessIsEmptyWhenTheReadFails)
{
    EXPECT_EQ(read_whole_file("/proc/self/mem"), "");
}

TEST(AWholeFile, OnADiskIsNotTakenForEmptyWhenTheReadFails)
{
    EXPECT_THROW(read_whole_file("/"), std::ios_base::failure);
}

} // namespace mmm
