// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/recovery/launch.h"
#include "ocf-agent/mysql/server/work_watch.h"

#include <gtest/gtest.h>

#include <unistd.h>

namespace mmm::mysql {
namespace {

TEST(AProcess, ThatHasJustBegunIsNotIdle)
{
    WorkWatch work(::getpid());
    EXPECT_LT(work.idle(), std::chrono::seconds(1));
}

} // namespace
} // namespace mmm::mysql
