// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What "mmm_config host" makes of the servers that distributions install.
#include "lib/base/text.h"
#include "lib/model/server/restart_changes.h"
#include "lib/tools/setup/host_plan.h"
#include "lib/tools/setup/installation.h"
#include "tests/unit/mmm_config/a_description.h"
#include "tests/unit/mmm_config/fake_host.h"

#include <gmock/gmock.h>

namespace mmm::config_tool {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class ABinaryLog : public testing::Test {
protected:
    ABinaryLog()
    {
        situation.name = "M2";
        situation.series = *model::parse_series("mariadb-10.11");
        situation.server.variables = {{"log_bin", "OFF"}, {"expire_logs_days", "0.000000"}};
    }

    [[nodiscard]] std::string settings() const
    {
        for (const auto& step : plan_host(wanted_three().config, situation).value_or({})) {
            if (const auto* written = std::get_if<WriteSettings>(&step)) {
                return written->text;
            }
        }
        return situation.settings;
    }

    HostSituation situation;
};

TEST_F(ABinaryLog, ThatWeTurnOnHasALimitUntilTheSiteSetsOne)
{
    situation.settings = settings();
    EXPECT_THAT(situation.settings, HasSubstr("\nexpire_logs_days = 10\n"));
    EXPECT_EQ(warning_of_endless_log(situation), "");

    situation.server.variables = {{"log_bin", "ON"}, {"expire_logs_days", "10.000000"}};
    situation.defaults = "heading\n--expire_logs_days=10 \n";
    EXPECT_EQ(settings(), situation.settings);

    situation.defaults = "heading\n--expire_logs_days=30 --expire_logs_days=10 \n";
    EXPECT_THAT(settings(), Not(HasSubstr("expire_logs_days")));
}

TEST_F(ABinaryLog, KeepsTheLimitOfItsServer)
{
    situation.server.variables["binlog_expire_logs_seconds"] = "2592000";
    EXPECT_THAT(settings(), Not(HasSubstr("expire_logs_days")));
}

TEST_F(ABinaryLog, ThatWasOnLosesNoFileAndGetsAWarning)
{
    situation.server.variables["log_bin"] = "ON";
    EXPECT_THAT(settings(), Not(HasSubstr("expire_logs_days")));
    EXPECT_THAT(warning_of_endless_log(situation), HasSubstr("never expire"));

    situation.defaults = "heading\n--expire-logs-days=0 \n";
    EXPECT_EQ(warning_of_endless_log(situation), "");
}

TEST(TheOptionFileOfMysql, MustNotLeadToThatOfMariadb)
{
    FakeHost host;
    host.files = {{"/etc/mysql/mysql.cnf", ""}};
    host.answers = {{"readlink", std::string("/etc/mysql/mariadb.cnf\n")}};
    const auto check = [&](const std::string& client) {
        return check_family_of_option_file(host, {client, client, {}}, "/etc/mysql/my.cnf");
    };

    ASSERT_FALSE(check("mysql"));
    EXPECT_THAT(
        check("mysql").error().message,
        HasSubstr("update-alternatives --set my.cnf /etc/mysql/mysql.cnf"));
    EXPECT_TRUE(check("mariadb"));
    host.answers.front().second = std::string("/etc/mysql/mysql.cnf\n");
    EXPECT_TRUE(check("mysql"));
}

TEST(OldClusterPrograms, AreRefusedByName)
{
    const auto refusal = [](const std::string& pacemaker, const std::string& pcs) {
        FakeHost host;
        host.files = {{"/usr/sbin/pacemakerd", ""}, {"/usr/sbin/pcs", ""}};
        host.answers = {
            {"pacemakerd", cat("Pacemaker ", pacemaker, "\nWritten by 2 people\n")},
            {"pcs", cat(pcs, "\n")}};
        const auto checked = check_cluster_programs(wanted_three().config, host);
        return checked ? "" : checked.error().message;
    };

    EXPECT_EQ(refusal("2.1.2", "0.10.11"), "");
    EXPECT_EQ(refusal("2.1.10-1.el9", "0.11.9.1"), "");
    EXPECT_EQ(refusal("3.0.0", "0.12.0"), "");
    EXPECT_THAT(refusal("2.0.5", "0.10.8"), HasSubstr("Pacemaker 2.0.5, and mmm-ha needs 2.1.2"));
    EXPECT_THAT(refusal("2.1.2", "0.10.8"), HasSubstr("pcs 0.10.8, and mmm-ha needs 0.10.11"));
}

TEST(TheNextStart, ChangesWhatTheFilesDoNotSayOrSayOtherwise)
{
    const model::RunningSettings running{
        {{"max_connections", "500"},
         {"report_password", "hush"},
         {"require_secure_transport", "ON"},
         {"sql_mode", "NO_ENGINE_SUBSTITUTION,STRICT_ALL_TABLES"},
         {"wait_timeout", "28800"}},
        {{"max_connections", "statement"},
         {"report_password", "file"},
         {"require_secure_transport", "file"}}};

    EXPECT_THAT(
        changes_at_next_start(
            running, {{"max_connections", "100"}, {"sql_mode", "STRICT_ALL_TABLES"}}, ""),
        ElementsAre(
            R"(max_connections is "500", and the option files say "100")",
            "report_password is (secret), and no option file sets it",
            R"(require_secure_transport is "ON", and no option file sets it)",
            HasSubstr("sql_mode is")));
    EXPECT_THAT(set_at_run_time(running), ElementsAre(R"(max_connections = "500")"));
}

TEST(TheNextStart, LowersTheLimitsOfOpenFilesAgain)
{
    const model::RunningSettings running{
        {{"open_files_limit", "20000"}, {"table_open_cache", "4985"}}, {}};
    EXPECT_THAT(
        changes_at_next_start(
            running, {{"open_files_limit", "200000"}, {"table_open_cache", "50000"}}, ""),
        IsEmpty());
}

TEST(TheNextStart, KeepsAChoiceThatTheFilesGiveByItsNumber)
{
    const model::RunningSettings running{{{"concurrent_insert", "ALWAYS"}}, {}};
    EXPECT_THAT(changes_at_next_start(running, {{"concurrent_insert", "2"}}, ""), IsEmpty());
}

TEST(TheNextStart, OfMysqlChangesNothingThatOnlyASessionHasSet)
{
    const auto running = model::without_defaults(
        {{{"autocommit", "ON"}, {"sql_big_selects", "ON"}, {"wait_timeout", "60"}},
         {{"autocommit", "statement"},
          {"sql_big_selects", "statement"},
          {"wait_timeout", "statement"}}},
        "Usage\n-------- ---\nautocommit    TRUE\nwait-timeout  28800\n\nTo see more\n");

    EXPECT_THAT(set_at_run_time(running), ElementsAre(R"(wait_timeout = "60")"));
}

TEST(TheDefaultsOfMysql, AreNotAskedAsRootWhoWouldOwnANewKeyring)
{
    const auto command = defaults_command(*model::parse_series("mysql-8.0"), "/usr/sbin/mysqld");

    EXPECT_THAT(join(command, " "), testing::StartsWith("/usr/bin/setpriv --reuid=65534 "));
}

TEST(TheNextStart, ChangesNothingThatIsOnlySpeltOtherwiseOrIsOurs)
{
    const model::RunningSettings running{
        {{"bind_address", "127.0.0.1"},
         {"innodb_buffer_pool_size", "1073741824"},
         {"local_infile", "OFF"},
         {"log_bin_index", "/var/log/my.logs/mysql-bin.index"},
         {"log_error", "./db1.err"},
         {"long_query_time", "2.000000"},
         {"max_connections", "900"},
         {"optimizer_switch", "index_merge=on,mrr=off"},
         {"replica_compressed_protocol", "ON"},
         {"rpl_semi_sync_source_enabled", "ON"},
         {"slave_compressed_protocol", "ON"},
         {"sql_mode", "STRICT_TRANS_TABLES,TRADITIONAL"},
         {"time_zone", "+08:00"},
         {"tmpdir", "/run/mysqld"}},
        {{"bind_address", "file"},
         {"local_infile", "file"},
         {"max_connections", "persisted"},
         {"replica_compressed_protocol", "file"},
         {"rpl_semi_sync_source_enabled", "statement"},
         {"time_zone", "file"}}};
    const auto files = model::by_name(
        model::list_options(
            "heading\n--innodb-buffer-pool-size=1G --skip-local-infile --log-error "
            "--long_query_time=2 "
            "--max_connections=100 --optimizer_switch=mrr=off --slave_compressed_protocol=1 "
            "--log_bin_index=/var/log/my.logs/mysql-bin.log.index "
            "--sql_mode=traditional --default-time-zone=+08:00 --tmpdir=/var/run/mysqld/ \n"));

    EXPECT_THAT(changes_at_next_start(running, files, "[mysqld]\nbind_address = *\n"), IsEmpty());
    EXPECT_THAT(set_at_run_time(running), IsEmpty());
}

} // namespace
} // namespace mmm::config_tool
