// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/recovery/launch.h"
#include "ocf-agent/mysql/server/work_watch.h"

#include <gtest/gtest.h>

#include <unistd.h>

namespace mmm::mysql {
namespace {

constexpr std::string_view stat =
    "4711 (maria db) S) S 1 4711 4711 0 -1 4194560 9 0 0 0 120 30 7 8 20 0 1 0 100 1 1";
constexpr std::string_view io = "rchar: 10240\nwchar: 2048\nsyscr: 1\nsyscw: 1\nread_bytes: 4096\n"
                                "write_bytes: 1024\ncancelled_write_bytes: 999999\n";

TEST(TheWorkOfAProcess, IsItsProcessorTimeAndWhatItReadAndWrote)
{
    EXPECT_EQ(work_done(stat, ""), 15000U) << "of its own, not of its children";
    EXPECT_EQ(work_done(stat, io), 15000U + 10 + 2 + 4 + 1);
    EXPECT_EQ(work_done("", ""), 0U) << "it has gone";
}

TEST(AProcess, ThatHasJustBegunIsNotIdle)
{
    WorkWatch work(::getpid());
    EXPECT_LT(work.idle(), std::chrono::seconds(1));
}

} // namespace
} // namespace mmm::mysql
