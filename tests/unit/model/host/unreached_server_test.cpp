// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/unreached_server.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {

namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

const ByHost all_online{{"M1", "ONLINE"}, {"M2", "ONLINE"}, {"slave1", "REPLICATION_FAIL"}};

TEST(AnUnreachedServer, IsOneThatNoNeighbourReaches)
{
    EXPECT_THAT(
        agreed_unreached("M2", {{"M1", "M2"}, {"slave1", "M1 M2"}}, all_online),
        ElementsAre("M1", "slave1"));
}

TEST(AnUnreachedServer, IsNoneWhenOneNeighbourReachesIt)
{
    EXPECT_THAT(agreed_unreached("M2", {{"M1", "M2"}}, all_online), IsEmpty());
    EXPECT_THAT(agreed_unreached("M2", {{"M1", "M2"}, {"slave1", "M1"}}, all_online), IsEmpty());
}

TEST(AnUnreachedWriter, IsMovedOnlyOnTwoHostsWordAndWithoutLoss)
{
    const std::vector<std::string> both{"M2", "slave1"};
    EXPECT_TRUE(judge_unreached_writer({both, "M2", true, false}).may_move);
    EXPECT_TRUE(judge_unreached_writer({both, "M2", false, true}).may_move);
    EXPECT_FALSE(judge_unreached_writer({both, "M2", false, false}).may_move);
    EXPECT_FALSE(judge_unreached_writer({both, "", false, true}).may_move);
    const auto by_one = judge_unreached_writer({{"M2"}, "M2", true, true});
    EXPECT_FALSE(by_one.may_move);
    EXPECT_THAT(by_one.shut_out, IsEmpty());
    EXPECT_EQ(by_one.doubt.trouble, Trouble::unreachable);
}

TEST(AnUnreachedWriter, HandsOverOnlyToAMasterThatTheOthersReach)
{
    const std::vector<std::string> masters{"M1", "M2"};
    const std::vector<std::string> witnesses{"M2", "slave1"};
    EXPECT_EQ(reached_master(masters, witnesses, {{"M2", "M1"}, {"slave1", "M1"}}), "M2");
    EXPECT_EQ(reached_master(masters, witnesses, {{"M2", "M1"}, {"slave1", "M1 M2"}}), "");
    EXPECT_EQ(reached_master(masters, {"slave1", "slave2"}, {}), "");
}

TEST(AnUnreachedWriter, KnowsWhetherClientsGetIn)
{
    constexpr std::chrono::seconds since{5};
    ClientSession session{.id = 7, .user = "app", .idle = std::chrono::seconds(0)};
    EXPECT_TRUE(do_clients_get_in({session}, 6, since, true));
    EXPECT_FALSE(do_clients_get_in({session}, 7, since, true));
    EXPECT_TRUE(do_clients_get_in({session}, 7, since, false));
    session.is_local = true;
    EXPECT_FALSE(do_clients_get_in({session}, 6, since, false));
}

TEST(AnUnreachedServer, IsNoneWhenNobodyIsThereWhoCouldSay)
{
    EXPECT_THAT(
        agreed_unreached("M2", {{"M1", "M2"}}, {{"M1", "HARD_OFFLINE"}, {"M2", "ONLINE"}}),
        IsEmpty());
}

} // namespace

} // namespace mmm::model
