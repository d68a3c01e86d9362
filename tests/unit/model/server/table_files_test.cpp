// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/table_files.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

TEST(ATable, IsFoundByTheFilesOfItsPartitionsAndByItsEncodedName)
{
    const TableFileNames files{table_file_of("my@002ddb", "orders#P#p1")};
    EXPECT_TRUE(may_have_table(files, "my-db", "orders"));
    EXPECT_FALSE(may_have_table(files, "my-db", "order"));
    EXPECT_FALSE(may_have_table(files, "mydb", "orders"));
}

TEST(ATable, WithANameThatOnlyTheServerCanEncodeIsNotRuledOut)
{
    EXPECT_TRUE(may_have_table({table_file_of("shop", "b@1ocher")}, "shop", "bücher"));
}

} // namespace
} // namespace mmm::model
