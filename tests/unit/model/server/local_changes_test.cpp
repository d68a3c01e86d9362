// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/local_changes.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

TEST(AChangeOfOneServer, StaysOutOfTheBinaryLog)
{
    for (const auto* series : {"mariadb-11.8", "mysql-5.6"}) {
        EXPECT_EQ(
            on_this_server_only(*parse_series(series), "DO 1;\n"),
            "SET autocommit = 1;\nSET sql_log_bin = 0;\nDO 1;\n");
    }
}

TEST(TheAdviceToLoadClone, ClosesNoWriter)
{
    EXPECT_THAT(
        advice_to_load_clone(),
        testing::EndsWith("SET GLOBAL super_read_only = (@closed AND @@GLOBAL.read_only);"));
}

TEST(ThePluginClone, CameWith8017)
{
    for (const auto* version : {"8.0.17", "8.0.36-28", "8.4.2", "9.7.4-2"}) {
        EXPECT_TRUE(offers_clone(version)) << version;
    }
    for (const auto* version : {"8.0.16-log", "5.7.44", "11.8.3-MariaDB", "8.0", ""}) {
        EXPECT_FALSE(offers_clone(version)) << version;
    }
}

} // namespace
} // namespace mmm::model
