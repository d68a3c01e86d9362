// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/filters.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

TEST(AFilter, CountsUnlessItIgnoresOnlyTheServersOwnSchemas)
{
    EXPECT_EQ(filter_of_data("replicate_ignore_db", ""), "");
    EXPECT_EQ(filter_of_data("replicate_ignore_db", "mysql,sys"), "");
    EXPECT_EQ(filter_of_data("replicate_wild_ignore_table", "mysql.%"), "");
    EXPECT_EQ(filter_of_data("replicate_ignore_db", "mysql,app"), "replicate_ignore_db=mysql,app");
    EXPECT_EQ(filter_of_data("replicate_do_db", "mysql"), "replicate_do_db=mysql");
}

} // namespace
} // namespace mmm::model
