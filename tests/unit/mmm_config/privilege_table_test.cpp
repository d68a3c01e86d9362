// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/mmm_files/mmm_directives.h"
#include "mmm-compat/mmm_config/privilege_table.h"

#include <gtest/gtest.h>

namespace mmm::config_tool {
namespace {

TEST(TheDirectivesOfMmm, AreListedWithWhatReplacesThem)
{
    EXPECT_THAT(
        model::mmm_directive_table(),
        testing::HasSubstr(
            "| `<check>` | timeout | 2 | parameter check_timeout of ocf:mmm:mysql |"));
}

TEST(TheTables, SayInWhichSeriesAPrivilegeIsNeeded)
{
    const auto tables = privilege_tables();

    for (const auto* row :
         {"| MySQL | for | 5.6 | 5.7 | 8.0 | 8.4 | 9.7 |\n",
          "| MariaDB | for | 10.5 | 10.11 | 11.8 | 12.0 |\n",
          "| SET_USER_ID | an event keeps its definer | | | yes | | |\n",
          "| SET USER | an event keeps its definer | | | yes | yes |\n"}) {
        EXPECT_NE(tables.find(row), std::string::npos) << row;
    }
}

} // namespace
} // namespace mmm::config_tool
