// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/stop_hazard.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

bool is_hazardous(ServerFamily family, Receiver receiver)
{
    ServerFacts replica;
    replica.family = family;
    replica.link = ReplicationLink();
    replica.link->receiver = receiver;
    return stop_may_kill_by_old_number(replica);
}

TEST(TheStopOfAReplica, MayKillAStrangerOnlyWhileMariadbReconnects)
{
    EXPECT_TRUE(is_hazardous(ServerFamily::mariadb, Receiver::connecting));
    EXPECT_FALSE(is_hazardous(ServerFamily::mariadb, Receiver::running));
    EXPECT_FALSE(is_hazardous(ServerFamily::mariadb, Receiver::stopped));
    EXPECT_FALSE(is_hazardous(ServerFamily::mysql, Receiver::connecting));
    EXPECT_FALSE(stop_may_kill_by_old_number(ServerFacts())) << "no link";
}

} // namespace
} // namespace mmm::model
