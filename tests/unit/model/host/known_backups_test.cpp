// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/known_backups.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

TEST(KnownBackups, TakeTheLaterTimesButKeepTheirOwnLimits)
{
    KnownBackups own{.backed_up_at = 500, .restorable_until = 900, .max_backup_age = 60};
    own.hear_of({.backed_up_at = 700, .restorable_until = 800, .max_backup_age = 7}, 1000);
    const KnownBackups expected{.backed_up_at = 700, .restorable_until = 900, .max_backup_age = 60};
    EXPECT_EQ(own, expected);
}

TEST(KnownBackups, IgnoreAClockThatIsFarAhead)
{
    KnownBackups own{.backed_up_at = 500};
    own.hear_of({.backed_up_at = 90000, .restorable_until = 1010}, 1000);
    EXPECT_EQ(own.backed_up_at, 500);
    EXPECT_EQ(own.restorable_until, 1010);
}

TEST(KnownBackups, AreReadAsTheyWereWritten)
{
    const KnownBackups own{
        .backed_up_at = 1,
        .restorable_until = 2,
        .max_backup_age = 3,
        .max_archive_age = 4,
        .backups_since = 5,
        .archiving_since = 6};
    EXPECT_EQ(KnownBackups::parse(own.to_text()), own);
    EXPECT_EQ(KnownBackups::parse(""), KnownBackups());
}

TEST(AnAgeLimit, NeedsItsUnit)
{
    EXPECT_EQ(parse_age_limit("5m"), 300);
    EXPECT_EQ(parse_age_limit("26 h"), 93600);
    EXPECT_EQ(parse_age_limit("8d"), 691200);
    EXPECT_EQ(parse_age_limit("0"), 0);
    for (const auto* text : {"", "26", "h", "-1h", "1.5h", "2w"}) {
        EXPECT_LT(parse_age_limit(text), 0) << text;
    }
}

} // namespace
} // namespace mmm::model
