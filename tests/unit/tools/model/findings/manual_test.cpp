// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The tables that the manual takes from the code. With MMM_WRITE_TABLES=1 the tests rewrite them.
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/findings/rule.h"
#include "tests/unit/generated_text.h"

#include <gtest/gtest.h>

namespace mmm::model {

namespace {

/// The last column is written in the page itself, and kept when the table is rewritten.
std::string remedy_in_manual(std::string_view code)
{
    for (const auto& line :
         split(read_whole_file(cat(MMM_SOURCES, "/docs/troubleshooting.md")), "\n")) {
        if (const auto cells = split(line, "|");
            cells.size() == 4 && trim(cells[0]) == cat("`", code, "`")) {
            return std::string(trim(cells[3]));
        }
    }
    return {};
}

TEST(TheManual, ListsEachFinding)
{
    std::string rows;
    for (const auto level : {StatusLevel::critical, StatusLevel::warning, StatusLevel::unknown}) {
        for (const auto& rule : all_rules()) {
            if (level_of(rule.weight) == level) {
                const auto remedy = remedy_in_manual(rule.code);
                EXPECT_NE(remedy, "")
                    << "docs/troubleshooting.md lacks the remedy of " << rule.code;
                rows +=
                    cat("| `",
                        rule.code,
                        "` | ",
                        to_text(level),
                        " | ",
                        rule.meaning,
                        " | ",
                        remedy,
                        " |\n");
            }
        }
    }
    expect_in(
        "docs/troubleshooting.md",
        "| code | level | meaning | remedy |\n|---|---|---|---|\n",
        "<!-- end",
        rows);
}

TEST(TheManual, ListsAllStoredState)
{
    constexpr std::array kinds{"transient", "private", "permanent", "lasting", "runtime", "other"};
    std::string rows;
    for (const auto& each : stored::table) {
        rows += cat(
            "| `", whole_name(each, "R"), "` | ", kinds.at(each.kind), " | ", each.meaning, " |\n");
    }
    expect_in(
        "lib/model/stored/README.md",
        "| name | kind | meaning |\n|---|---|---|\n",
        "<!-- end",
        rows);
}

TEST(TheInstalledAlert, SelectsWhatTheTableOfStateSays)
{
    std::string lines;
    for (const auto& each : stored::table) {
        if (each.use == stored::alerts) {
            lines +=
                cat("      <attribute id=\"mmm-alert-",
                    each.name,
                    "\" name=\"",
                    whole_name(each, "mysql"),
                    "\"/>\n");
        }
    }
    expect_in(
        "snmp/alert/mmm_alert.xml", "<select_attributes>\n", "    </select_attributes>", lines);
}

} // namespace

} // namespace mmm::model
