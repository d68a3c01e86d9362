// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/reported_settings.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

using testing::ElementsAre;
using testing::Key;

TEST(ReportedSettings, AreReadAsTheyWereWritten)
{
    const ReportedSettings settings{
        .series = "MariaDB 10.11",
        .variables = {{"sql_mode", "A,B;applied=9 %41"}, {"time_zone", ""}},
        .recent = {"sql_mode", description_path},
        .in_force = {"12ab"},
        .description = "34cd",
        .applied = 7};
    EXPECT_EQ(ReportedSettings::parse(settings.to_text()), settings);
}

TEST(ReportedSettings, LeaveOutWhatMayDiffer)
{
    const ServerOptions variables{{"max_connections", "9"}, {"server_id", "1"}, {"sql_mode", "A"}};
    EXPECT_THAT(settings_to_report(variables, {"max_connections"}), ElementsAre(Key("sql_mode")));
}

TEST(ReportedSettings, TellStatementsApartWithoutShowingThem)
{
    const auto reported = [](const std::string& statement) {
        return settings_to_report({{"init_connect", statement}}, {}).at("init_connect");
    };
    EXPECT_THAT(reported("SET @key = 'secret'"), Not(testing::HasSubstr("secret")));
    EXPECT_NE(reported("SET @key = 'secret'"), reported("SET @key = 'other'"));
    EXPECT_EQ(reported(""), "");
}

TEST(TheDigestOfADescription, ChangesOnlyWithItsSettings)
{
    const auto digest = digest_of_description("this M1\ndurability lossless\n");
    EXPECT_EQ(digest_of_description("# ours\r\nthis M2\r\n\r\n\tdurability   lossless"), digest);
    EXPECT_NE(digest_of_description("this M1\ndurability available\n"), digest);
    EXPECT_EQ(digest_of_description(""), "");
}

} // namespace
} // namespace mmm::model
