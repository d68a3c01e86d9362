// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/notes/power_loss.h"
#include "tests/unit/model/host/host_builder.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {

namespace {

using ::testing::HasSubstr;

PromotionRules after_m1()
{
    PromotionRules rules;
    rules.durability = Durability::lossless;
    rules.record.emplace();
    rules.record->writer = "m1";
    return rules;
}

const HostFacts candidate = Host("m2").has("0-1-100").follows("m1").connecting();

/// A server that has just started; no link when it knows no relay log file, not even an empty name.
ServerFacts restarted(ServerFamily family, const std::optional<std::string>& relay_log_file)
{
    ServerFacts facts;
    facts.family = family;
    if (relay_log_file) {
        facts.link.emplace().applier_place.file = *relay_log_file;
    }
    return facts;
}

TEST(ARestartedServer, IsDoubtedAfterAPowerCutUnlessItSyncsItsRelayLog)
{
    const auto replica = restarted(ServerFamily::mariadb, "relay.000002");
    EXPECT_EQ(doubt_after_restart(replica, {.relay_files = true}), ReceivedDoubt::none);
    EXPECT_EQ(
        doubt_after_restart(replica, {.lost_power = true, .relay_files = true}),
        ReceivedDoubt::lost_power);
    EXPECT_EQ(
        doubt_after_restart(
            replica, {.lost_power = true, .relay_synced = true, .relay_files = true}),
        ReceivedDoubt::none);
}

TEST(ARestartedServer, IsDoubtedWhenItDoesNotShowTheRelayLogThatItHas)
{
    for (const auto& file : {std::optional<std::string>(), std::optional<std::string>("")}) {
        for (const bool lost_power : {false, true}) {
            EXPECT_EQ(
                doubt_after_restart(
                    restarted(ServerFamily::mariadb, file),
                    {.lost_power = lost_power, .relay_synced = true, .relay_files = true}),
                ReceivedDoubt::unopened);
        }
    }
}

TEST(ARestartedServer, IsNotDoubtedWhenItHadForgottenItsSource)
{
    EXPECT_EQ(
        doubt_after_restart(restarted(ServerFamily::mariadb, std::nullopt), {.lost_power = true}),
        ReceivedDoubt::none);
    EXPECT_EQ(
        doubt_after_restart(
            restarted(ServerFamily::mysql, std::nullopt),
            {.lost_power = true, .relay_files = true}),
        ReceivedDoubt::none);
}

TEST(ARestartedServer, IsDoubtedAfterAPowerCutWhenItCannotBeAsked)
{
    EXPECT_EQ(
        doubt_after_restart(std::nullopt, {.lost_power = true, .relay_synced = true}),
        ReceivedDoubt::lost_power);
}

TEST(AfterAPowerCut, AReplicaProvesNothingWhileTheLastWriterIsSilent)
{
    const std::vector<HostFacts> silent{Host("m1").silent("no answer")};
    const auto unproven = parse_unproven({{"s1", "unknown"}, {"m2", ""}});
    EXPECT_EQ(unproven.size(), 1U);

    const auto doubt = doubt_after_power_loss(candidate, silent, after_m1(), unproven);
    ASSERT_TRUE(doubt);
    EXPECT_THAT(*doubt, HasSubstr("s1 may lack what it had acknowledged to the last writer m1"));
    EXPECT_THAT(*doubt, HasSubstr("mmm_control promote --accept-loss m2"));
    EXPECT_FALSE(doubt_after_power_loss(candidate, silent, after_m1(), {}));
}

TEST(AfterAPowerCut, ALastWriterThatAnswersHasItAll)
{
    const auto unproven = parse_unproven({{"s1", "unknown"}});
    EXPECT_FALSE(
        doubt_after_power_loss(candidate, {Host("m1").has("0-1-100")}, after_m1(), unproven));
    auto rules = after_m1();
    rules.record->writer = "m2";
    EXPECT_FALSE(doubt_after_power_loss(candidate, {}, rules, unproven));
    rules = after_m1();
    rules.durability = Durability::available;
    EXPECT_FALSE(doubt_after_power_loss(candidate, {}, rules, unproven));
}

TEST(AfterAPowerCut, AHostThatLeftWithNoMoreThanThereIsIsNoDoubt)
{
    EXPECT_FALSE(
        doubt_after_power_loss(candidate, {}, after_m1(), parse_unproven({{"s1", "0-1-90"}})));
    EXPECT_TRUE(
        doubt_after_power_loss(candidate, {}, after_m1(), parse_unproven({{"s1", "0-1-101"}})));
    EXPECT_FALSE(doubt_after_power_loss(
        candidate, {Host("s2").has("0-1-101")}, after_m1(), parse_unproven({{"s1", "0-1-101"}})));
}

TEST(TheWriterOnRecord, NeedsProvenReplicasOnlyWhenOneShowsALaterWriter)
{
    PromotionRules own;
    own.durability = Durability::lossless;
    own.record.emplace().writer = "m1";
    own.other_masters = {{"m2", "addr-m2"}};
    const auto doubt_with = [&](const std::vector<HostFacts>& peers) {
        return doubt_after_power_loss(Host("m1").has("0-1-13"), peers, own, {{"s1", std::nullopt}});
    };
    EXPECT_EQ(
        doubt_with({Host("s1").has("0-1-13,0-2-53")}),
        "s1 may lack what it had acknowledged to the last writer, which does not answer: it has "
        "lost its power, or was fetching that again; bring the other master back, or give up what "
        "only it has: mmm_control promote --accept-loss m1");
    for (const auto* address : {"", "addr-m1"}) { // unknown where the own name means loopback
        own.last_writer_address = address;
        EXPECT_TRUE(doubt_with({Host("s1").has("0-1-13").follows("m2")}));
        EXPECT_FALSE(doubt_with({Host("s1").has("0-1-13").follows("m1")}));
    }
    EXPECT_FALSE(doubt_with({Host("s1").has("0-1-13,0-11-14")})) << "the slave's own";
    EXPECT_FALSE(doubt_with({Host("s1").has("0-1-13,0-2-53"), Host("m2").has("0-1-13,0-2-54")}));
    const UnprovenHosts both{{"m2", std::nullopt}, {"s1", std::nullopt}};
    EXPECT_FALSE(doubt_after_power_loss(Host("m1"), {Host("s1").follows("m2")}, own, both));
    own.departed["m2"] = {};
    EXPECT_FALSE(doubt_with({Host("s1").has("0-1-13").follows("m2")})) << "its move is on record";
    EXPECT_TRUE(doubt_with({Host("s1").has("0-1-13,0-2-53")}));
    own.other_masters["m3"] = "addr-m3";
    EXPECT_TRUE(doubt_with({Host("s1").has("0-1-13,0-3-53"), Host("m2").has("0-1-13")}));
}

} // namespace
} // namespace mmm::model
