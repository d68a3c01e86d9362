// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/notes/power_loss.h"

#include <gtest/gtest.h>

namespace mmm::model {

namespace {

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

TEST(ARestartedServer, IsDoubtedAfterAPowerCutWhenItHadFollowedAWriterBefore)
{
    EXPECT_EQ(
        doubt_after_restart(
            restarted(ServerFamily::mariadb, std::nullopt),
            {.lost_power = true, .has_followed = true}),
        ReceivedDoubt::lost_power);
}

TEST(ARestartedServer, IsDoubtedAfterAPowerCutWhenItCannotBeAsked)
{
    EXPECT_EQ(
        doubt_after_restart(std::nullopt, {.lost_power = true, .relay_synced = true}),
        ReceivedDoubt::lost_power);
}

} // namespace
} // namespace mmm::model
