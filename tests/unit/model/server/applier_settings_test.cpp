// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/model/server/applier_settings.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

using testing::HasSubstr;

constexpr ServerSeries mariadb_10_11{ServerFamily::mariadb, 10, 11};
constexpr ServerSeries mysql_8_0{ServerFamily::mysql, 8, 0};

/// `defaults` is what all option files set, and `own` is ours among them.
std::string
written(const ServerSeries& series, std::string_view defaults = "", std::string_view own = "")
{
    const auto site = options_of_site(
        cat("mysqld would have been started with the following arguments:\n", defaults, " \n"),
        own);
    std::string text;
    for (const auto& each : without_those_of_site(applier_settings(series, true), site)) {
        text += cat(each.name, "=", each.value, " ");
    }
    return text;
}

TEST(TheApplierSettings, DependOnTheVersion)
{
    EXPECT_EQ(
        written(mariadb_10_11), "slave_parallel_threads=64 slave_parallel_mode=conservative ");
    EXPECT_THAT(written(mysql_8_0), HasSubstr("binlog_transaction_dependency_tracking=WRITESET"));
    EXPECT_EQ(written({ServerFamily::mysql, 8, 4}), "replica_parallel_workers=64 ");
    EXPECT_EQ(written({ServerFamily::mysql, 5, 6}), "");
    EXPECT_TRUE(applier_settings(mysql_8_0, false).empty());
}

TEST(TheApplierSettings, ReplaceThoseOfAnEarlierRelease)
{
    EXPECT_EQ(
        written(
            mariadb_10_11,
            "--user=mysql --slave_parallel_threads=4",
            "[mysqld]\nslave_parallel_threads = 4\n"),
        written(mariadb_10_11));
}

TEST(TheApplierSettings, LeaveThoseOfTheSiteInAnySpelling)
{
    const auto* own = "slave_parallel_threads = 4\n";
    EXPECT_EQ(
        written(mariadb_10_11, "--slave_parallel_threads=4 --slave_parallel_threads=4", own), "");
    EXPECT_EQ(written(mariadb_10_11, "--loose-slave-parallel-workers=0"), "");
    EXPECT_EQ(written(mysql_8_0, "--replica-parallel-workers=8"), "");
    EXPECT_EQ(
        written(mariadb_10_11, "--slave-parallel-mode=aggressive"), "slave_parallel_threads=64 ");
    EXPECT_THAT(
        written(mysql_8_0, "--transaction_write_set_extraction=OFF"),
        testing::Not(HasSubstr("WRITESET")));
}

TEST(TheAdviceForASlowApplier, NamesWhatDiffersAndOtherwiseTheTablesWithoutAKey)
{
    ServerFacts replica;
    replica.version = "10.11.6-MariaDB";
    const auto old = advise_slow_applier(
        replica, {{"slave_parallel_threads", "128"}, {"slave_parallel_mode", "optimistic"}}, {});
    EXPECT_EQ(old.cause, "it has slave_parallel_mode=optimistic");
    EXPECT_THAT(
        old.next.text(), testing::StartsWith("set slave_parallel_mode=conservative on all hosts"));
    const ServerOptions good{
        {"slave_parallel_threads", "64"}, {"slave_parallel_mode", "conservative"}};
    EXPECT_THAT(advise_slow_applier(replica, good, {"app.log"}).cause, HasSubstr("key: app.log"));
    EXPECT_EQ(advise_slow_applier(replica, good, {}).cause, "");
}

} // namespace
} // namespace mmm::model
