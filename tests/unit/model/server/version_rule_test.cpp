// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/version_rule.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

CanFollow follows(std::string_view replica, std::string_view source)
{
    return can_follow(series_of_version(replica), series_of_version(source));
}

TEST(AReplica, FollowsItsOwnSeriesAndOlderOnes)
{
    EXPECT_EQ(follows("8.0.33", "5.7.20-log"), CanFollow::yes);
    EXPECT_EQ(follows("8.0.11", "8.0.33"), CanFollow::yes);
    EXPECT_EQ(follows("10.11.6-MariaDB", "10.5.23-MariaDB-0+deb11u1-log"), CanFollow::yes);
}

TEST(AReplica, DoesNotFollowANewerSeriesOrTheOtherFamily)
{
    EXPECT_EQ(follows("5.7.44-log", "8.0.33"), CanFollow::no);
    EXPECT_EQ(follows("8.0.33", "8.4.2"), CanFollow::no);
    EXPECT_EQ(follows("10.5.23-MariaDB", "10.11.6-MariaDB"), CanFollow::no);
    EXPECT_EQ(follows("10.11.6-MariaDB", "8.0.33"), CanFollow::no);
    EXPECT_EQ(follows("8.0.33", "10.11.6-MariaDB"), CanFollow::no);
}

TEST(AnUnknownVersion, IsNeverFine)
{
    EXPECT_EQ(follows("", "8.0.33"), CanFollow::unknown);
    EXPECT_EQ(follows("8.0.33", "no"), CanFollow::unknown);
    EXPECT_EQ(follows("", ""), CanFollow::unknown);
}

TEST(TheBannerOfAServer, HasItsVersion)
{
    EXPECT_EQ(
        version_in_banner(
            "/usr/sbin/mariadbd  Ver 10.11.19-MariaDB-0+deb12u1 for debian-linux-gnu "
            "on x86_64 (Debian 12)\n"),
        "10.11.19-MariaDB-0+deb12u1");
    EXPECT_EQ(
        version_in_banner("/usr/bin/mysqld  Ver 5.7.20 for Linux on x86_64 (conda-forge)\n"),
        "5.7.20");
    EXPECT_EQ(version_in_banner("mysqld Ver"), "");
    EXPECT_EQ(version_in_banner("mysqld Ver unknown"), "");
    EXPECT_EQ(version_in_banner(""), "");
}

} // namespace
} // namespace mmm::model
