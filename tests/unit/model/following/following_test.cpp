// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/following/following.h"
#include "lib/model/following/lost_by_writer.h"
#include "tests/unit/model/host/host_builder.h"

#include <gtest/gtest.h>

namespace mmm::model {

namespace {

const LastPointed at_m1{"m1", "m1", "addr-m1"};

Following judged(const HostFacts& host, const LastPointed& last = at_m1)
{
    return judge_following(*host.facts, last);
}

TEST(AReplica, FollowsAsItWasSet)
{
    EXPECT_EQ(judged(Host("m2").follows("m1")), Following::as_set);
    EXPECT_EQ(judged(Host("m2").follows("m1").connecting()), Following::as_set);
}

TEST(AReplica, IsPointedAgainWhereItLostItsWriter)
{
    EXPECT_EQ(judged(Host("m2")), Following::lost);
    EXPECT_EQ(judged(Host("m2").follows("m1"), {"m3", "m1", "addr-m1"}), Following::lost);
    EXPECT_EQ(judged(Host("m2").follows("m1"), {"m1", "", ""}), Following::lost)
        << "the agent was ended between two steps";
    EXPECT_EQ(judged(Host("m2").follows("m3")), Following::elsewhere);
    EXPECT_EQ(judged(Host("m2").follows("m3"), {"m1", "", "addr-m1"}), Following::lost)
        << "the agent itself has turned it to the next writer";
}

TEST(AReplica, ThatWasStoppedByHandIsKnownFromOneThatFailed)
{
    EXPECT_EQ(judged(Host("m2").follows("m1").receiver_stopped()), Following::stopped_by_hand);

    HostFacts failed = Host("m2").follows("m1").receiver_stopped();
    failed.facts->link->receiver_errno = 1236;
    EXPECT_EQ(judged(failed), Following::lost);
}

TEST(AReceiver, ThatDoesNotAcknowledgeIsStartedAgain)
{
    HostFacts host = Host("m2").follows("m1").with_semi_sync();
    EXPECT_TRUE(receives_silently(*host.facts));
    host.facts->link->receiver = Receiver::connecting;
    EXPECT_FALSE(receives_silently(*host.facts)) << "it tells when it has connected";

    host = Host("m2").follows("m1").with_semi_sync();
    host.facts->semi_sync.replica_enabled = true;
    EXPECT_FALSE(receives_silently(*host.facts));
    EXPECT_FALSE(receives_silently(*HostFacts(Host("m2").follows("m1")).facts));
}

TEST(AReceiver, ThatDoesNotGetInTellsWhy)
{
    HostFacts host = Host("m2").follows("m1").connecting();
    EXPECT_FALSE(finds_no_place(*host.facts) || is_refused(*host.facts));
    host.facts->link->receiver_errno = 1040;
    EXPECT_TRUE(finds_no_place(*host.facts));
    EXPECT_FALSE(is_refused(*host.facts));
    host.facts->link->receiver_errno = 1045;
    EXPECT_TRUE(is_refused(*host.facts));
    host.facts->link->receiver = Receiver::running; // the number is that of an earlier attempt
    EXPECT_FALSE(is_refused(*host.facts));
}

TEST(AReplicaThatWasStopped, StaysSoUntilClientsWaitForIt)
{
    HostFacts writer = Host("m1").open();
    EXPECT_TRUE(may_stay_stopped(writer));

    writer.facts->semi_sync.waiting = 3;
    EXPECT_FALSE(may_stay_stopped(writer));

    writer.facts->semi_sync.replicas = 1;
    EXPECT_TRUE(may_stay_stopped(writer)) << "another one acknowledges";
    EXPECT_TRUE(may_stay_stopped(Host("m1").silent("no answer")));
}

} // namespace

TEST(AReplicaWithNumbersThatTheWriterHasLeftOut, IsComparedWithWhatTheWriterOpenedWith)
{
    const HostFacts refused = Host("s1").has("0-2-105").follows("m2").receiver_stopped(
        1236, "The binlog on the master is missing the GTID 0-2-105 requested by the slave");
    const HostFacts behind = Host("s1").has("0-2-105").follows("m2");
    WriterRecord term;
    term.opened = *Transactions::parse("0-2-100");
    EXPECT_EQ(before_lost_numbers(*refused.facts, term), term.opened);
    EXPECT_EQ(before_lost_numbers(*behind.facts, term), std::nullopt);
    term.opened = *Transactions::parse("0-2-1000000007");
    EXPECT_EQ(before_lost_numbers(*refused.facts, term), std::nullopt);
}

} // namespace mmm::model
