// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The servers' settings in cluster.conf, the files that "apply" brings, and what the plan foresees.
#include "lib/base/text.h"
#include "lib/config/data_homes.h"
#include "lib/model/server/data_directory.h"
#include "lib/tools/model/copies/transfer_look.h"
#include "lib/tools/setup/brought_files.h"
#include "lib/tools/setup/described_settings.h"
#include "lib/tools/setup/interim_settings.h"
#include "lib/tools/setup/leave_plan.h"
#include "lib/tools/setup/site_settings.h"
#include "mmm-compat/mmm_config/whole_plan.h"
#include "tests/unit/mmm_config/a_description.h"
#include "tests/unit/mmm_config/a_survey.h"

#include <gmock/gmock.h>

namespace mmm::config_tool {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

Wanted with_sections(const std::string& sections)
{
    return wanted_by(description_text(three_hosts(), {"a", "r", "c"}) + sections);
}

TEST(TheServersSections, TakeOptionsAsPeopleWriteThem)
{
    const auto wanted = with_sections(
        "<server default>\nMax-Connections = 500 # the shop\nsql_mode ''\nlarge_pages\n"
        "init_connect=\"SET @a = '#'\" # why\n</server>\n<server slave1>\nmax_connections "
        "9\n</server>\n");
    ASSERT_THAT(wanted.errors, IsEmpty());
    EXPECT_THAT(
        described_lines(wanted.config, "M1"),
        ElementsAre(
            R"(init_connect="SET @a = '#'")",
            R"(large_pages="ON")",
            R"(max_connections="500")",
            R"(sql_mode="")"));
    EXPECT_THAT(described_lines(wanted.config, "slave1"), Contains(R"(max_connections="9")"));
    EXPECT_THAT(options_set_apart(wanted.config), ElementsAre("max_connections"));
    for (const auto* line : {"read-only 0", "loose_gtid_mode OFF", "sql_mode 'ANSI", "[mysqld]"}) {
        EXPECT_THAT(
            with_sections(cat("<server default>\n", line, "\n</server>\n")).errors,
            ElementsAre(HasSubstr("'cluster.conf' on line ")))
            << line;
    }
}

TEST(TheSitesSettings, OutlastATakeOverAndLeaving)
{
    const SiteSettings site{{"large_pages", R"(init_connect="SET @a = 1")"}, {R"(back_log="9")"}};
    const auto text = with_site_settings("[mysqld]\nread_only = 1\n", site);
    for (const auto& later :
         {text,
          final_settings(interim_settings(text, "")),
          plain_settings(text, true, false),
          with_site_settings(text, site)}) {
        EXPECT_EQ(site_settings_in(later).kept, site.kept);
        EXPECT_EQ(site_settings_in(later).described, site.described);
    }
}

TEST(TheUnitsCommandLine, IsKeptUnlessItNamesOtherOptionFiles)
{
    const auto kept = [](const std::string& words) {
        return lines_of_command_line(model::list_options({}, split(words)), "/etc/my.cnf");
    };
    EXPECT_THAT(
        kept(
            "--defaults-file=/etc/my.cnf --user=mysql --sql-mode=ANSI --port=3307 --read-only "
            "--memlock")
            .value_or({}),
        ElementsAre(R"(sql_mode="ANSI")", R"(port="3307")", "memlock"));
    EXPECT_FALSE(kept("--defaults-file=/srv/my.cnf"));
    EXPECT_FALSE(kept("--defaults-group-suffix=.shop"));
}

TEST(AHostThatJoins, TakesWhatTheWriterHasOtherwise)
{
    const model::RunningSettings writer{
        {{"character_set_server", "latin1"},
         {"collation_server", "latin1_swedish_ci"},
         {"max_connections", "500"},
         {"max_allowed_packet", "1073741824"},
         {"wait_timeout", "28800"},
         {"time_zone", "+09:00"},
         {"innodb_data_file_path", "/a/ibdata1:1G;/b/ibdata2:1G:autoextend"}},
        {{"max_connections", ""},
         {"time_zone", ""},
         {"max_allowed_packet", ""},
         {"innodb_data_file_path", ""}}};
    EXPECT_THAT(
        lines_like_writer(
            writer,
            {{"character_set_server", "utf8mb4"}, {"max_allowed_packet", "1G"}},
            {"max_connections"}),
        ElementsAre(
            R"(innodb_data_file_path="ibdata1:1G;ibdata2:1G:autoextend")",
            R"(default_time_zone="+09:00")",
            R"(character_set_server="latin1")",
            R"(collation_server="latin1_swedish_ci")"));
}

TEST(InnodbsFiles, HaveAHomeOnlyOutsideOfTheDataDirectorysTop)
{
    const auto homes = config::data_homes(
        {{"innodb_data_home_dir", ""},
         {"innodb_data_file_path", "ibdata1:1G;/fast/ibdata2:1G"},
         {"innodb_log_group_home_dir", "/fast/"},
         {"innodb_undo_directory", "./undo"},
         {"aria_log_dir_path", "/data/db/"}},
        "/data/db");
    ASSERT_EQ(homes.size(), 2U);
    EXPECT_EQ(
        homes[0], (config::DataHome{"/fast", {"ibdata2", "ib_logfile[0-9]*", "#innodb_redo"}}));
    EXPECT_EQ(homes[1].directory, "undo");
}

TEST(AFileOfTheCluster, IsBroughtUnlessSomebodyHasChangedItThere)
{
    const FileDigests own{
        {{"alert.cnf", "2"},
         {"backup.cnf", "2"},
         {"backup.key", "1"},
         {"client.cnf", "1"},
         {"cluster.conf", "2"}}};
    const HostFiles other{
        {{{"alert.cnf", "1"}, {"backup.cnf", "9"}, {"cluster.conf", "9"}}},
        {{{"alert.cnf", "1"}, {"backup.cnf", "1"}, {"backup.key", "1"}, {"cluster.conf", "1"}}}};
    EXPECT_THAT(
        plan_files(own, other).to_bring, ElementsAre("alert.cnf", "client.cnf", "cluster.conf"));
    EXPECT_THAT(plan_files(own, other).different, ElementsAre("backup.cnf", "backup.key"));
    EXPECT_EQ(FileDigests::parse(own.to_text()), own);
}

/// Each refusal of "host", and of the copy to a new host. A closed port and DDL during the copy
/// cannot be known beforehand; "apply" shows its own refusals before it changes a host.
TEST(ThePlanOfANewHost, NamesWhatALaterStepWouldRefuse)
{
    const model::TransferLook good{
        .transfer = "plan",
        .way = "mariadb-backup",
        .data = 1U << 30U,
        .free = 1U << 31U,
        .version = "10.11.6-MariaDB"};
    const auto obstacles = [&](const model::TransferLook& source,
                               const model::TransferLook& target,
                               const std::string& refusal = {}) {
        const auto report = [](const model::TransferLook& look, const std::string& more) {
            return answers_in(
                answers_of_new_server() + answer_text("copy", "value", {look.to_text()}) + more);
        };
        const auto member =
            answer_text("member", "value", {"yes"}) + answer_text("node", "value", {"yes"});
        const Reports reports{
            {"M1", report(source, member)},
            {"M2", report(source, member)},
            {"slave1", report(target, answer_text("refusal", "value", split(refusal, "\n")))}};
        return join(plan_all(wanted_three().config, reports).obstacles, "; ");
    };
    auto without_tool = good;
    without_tool.way.clear();
    without_tool.way_reason = "install mariadb-backup";
    auto small = good;
    small.free = good.data;
    auto older = good;
    older.version = "10.5.23-MariaDB";
    EXPECT_EQ(obstacles(good, good), "");
    EXPECT_EQ(obstacles(good, good, "no such address"), "slave1: no such address");
    EXPECT_THAT(obstacles(without_tool, good), HasSubstr("M1: install mariadb-backup"));
    EXPECT_THAT(
        obstacles(good, without_tool),
        HasSubstr("cannot copy the data to slave1: install mariadb-backup"));
    EXPECT_THAT(obstacles(good, small), HasSubstr("are free"));
    EXPECT_THAT(obstacles(good, older), HasSubstr("10.5"));
}

} // namespace
} // namespace mmm::config_tool
