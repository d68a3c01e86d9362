// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/text.h"
#include "lib/tools/setup/host_plan.h"
#include "lib/tools/setup/server_settings.h"
#include "tests/unit/mmm_config/a_description.h"

#include <gmock/gmock.h>

#include <fstream>
#include <set>
#include <sstream>

namespace mmm::config_tool {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

HostSituation new_host()
{
    HostSituation situation;
    situation.name = "M2";
    situation.series = *model::parse_series("mariadb-10.11");
    situation.server_id = 1;
    situation.unit = "mariadb";
    situation.enabled_units = {"mariadb.service", "mariadb.socket"};
    situation.settings_path = "/etc/mysql/mariadb.conf.d/zz-mmm.cnf";
    situation.has_sample_cluster = true;
    situation.survey.link_user = "mmm_replication";
    return situation;
}

std::vector<HostStep> plan_of_host(const HostSituation& situation)
{
    const auto steps = plan_host(wanted_three().config, situation);
    EXPECT_TRUE(steps) << (steps ? "" : steps.error().message);
    return steps ? *steps : std::vector<HostStep>{};
}

std::vector<std::string> described(const std::vector<HostStep>& steps)
{
    std::vector<std::string> lines;
    for (const auto& step : steps) {
        lines.push_back(describe(step));
    }
    return lines;
}

TEST(ANewHost, GetsAllInOrder)
{
    const auto steps = plan_of_host(new_host());

    EXPECT_THAT(
        described(steps),
        ElementsAre(
            "create the missing accounts for mmm_agent and mmm_replication (not replicated)",
            "write the passwords to /etc/mmm-ha/credentials.cnf (readable only by root)",
            "write the server settings to /etc/mysql/mariadb.conf.d/zz-mmm.cnf",
            "restart mariadb to activate the settings",
            "disable mariadb.service mariadb.socket, because the cluster starts the server from "
            "now on",
            "remove the distribution's example cluster",
            "set the password of hacluster, the user that pcs logs in as"));
    const auto& statements = std::get<MakeAccounts>(steps.front()).change.statements;
    EXPECT_THAT(
        statements,
        AllOf(
            HasSubstr("'mmm_agent'@'192.168.0.65' IDENTIFIED BY 'secret-a'"),
            HasSubstr("'mmm_replication'@'192.168.0.65' IDENTIFIED BY 'secret-r'"),
            Not(HasSubstr("<password")),
            Not(HasSubstr("DROP USER"))));
    EXPECT_THAT(
        std::get<WriteSettings>(steps[2]).text,
        AllOf(
            HasSubstr("\nserver_id = 2\n"),
            HasSubstr("\nauto_increment_offset = 2\n"),
            Not(HasSubstr("sync_relay_log"))));
}

/// A host on which all that the plan says has been done.
HostSituation ready_host(std::string_view series)
{
    auto host = new_host();
    host.series = *model::parse_series(series);
    for (const auto& step : plan_of_host(host)) {
        if (const auto* settings = std::get_if<WriteSettings>(&step)) {
            host.settings = settings->text;
        } else if (const auto* passwords = std::get_if<WritePasswords>(&step)) {
            host.credentials = passwords->text;
        }
    }
    host.server_id = 2;
    host.accounts = *wanted_accounts(wanted_three().config);
    host.lets_agent_in = true;
    host.enabled_units.clear();
    host.has_sample_cluster = false;
    return host;
}

TEST(AHostThatIsReady, GetsNothingButWhatNobodyCanSee)
{
    const auto steps = plan_of_host(ready_host("mariadb-10.11"));

    ASSERT_EQ(steps.size(), 1U);
    EXPECT_TRUE(std::holds_alternative<SetClusterPassword>(steps.front()));
}

TEST(AHost, KeepsASyncedRelayLogUntilTheDescriptionSaysOtherwise)
{
    auto host = ready_host("mariadb-10.11");
    const auto settings_after = [&](const std::string& line) {
        const auto wanted =
            wanted_by(line + description_text(three_hosts(), {"secret-a", "secret-r", "secret-c"}));
        const auto steps = *plan_host(wanted.config, host);
        const auto* written = std::get_if<WriteSettings>(&steps.front());
        return written == nullptr ? "unchanged" : written->text;
    };

    host.settings = settings_after("sync_relay_log on\n");
    EXPECT_THAT(host.settings, HasSubstr("\nsync_relay_log = 1\n"));
    EXPECT_EQ(settings_after(""), "unchanged");
    EXPECT_THAT(
        settings_after("sync_relay_log off\n"),
        AllOf(HasSubstr("[mysqld]"), Not(HasSubstr("sync_relay_log"))));
}

TEST(AnUpgradedHost, GetsWhatItsSeriesNeedsWithoutARestart)
{
    auto host = ready_host("mysql-5.7");
    host.series = *model::parse_series("mysql-8.0");
    host.unit.clear();
    host.has_cluster = host.lacks_privileges = host.lacks_clone = true;

    const auto steps = plan_of_host(host);

    ASSERT_EQ(steps.size(), 3U);
    // Hosts that still have 5.7 could not log in with the plugin of a new password.
    EXPECT_THAT(
        std::get<GrantPrivileges>(steps[0]).statements,
        AllOf(
            HasSubstr("SET sql_log_bin = 0;\nGRANT "),
            HasSubstr("BACKUP_ADMIN"),
            Not(HasSubstr("IDENTIFIED"))));
    EXPECT_THAT(std::get<WriteSettings>(steps[1]).text, HasSubstr("= mysql_clone.so\n"));
    EXPECT_THAT(std::get<LoadClone>(steps[2]).statements, HasSubstr("INSTALL PLUGIN clone"));
}

TEST(AnUpgradedHost, LetsItsLogExpireAtOnceIfItIsASlave)
{
    const auto letting = testing::Contains(HasSubstr("allow binary logs to expire"));
    auto host = ready_host("mariadb-11.8");
    host.settings.clear();
    host.unit.clear();
    EXPECT_THAT(described(plan_of_host(host)), Not(letting));
    host.name = "slave1";
    EXPECT_THAT(described(plan_of_host(host)), letting);
}

TEST(AnUpgradedHost, LeavesTheLoginThatItsSeriesDoesNotLoad)
{
    auto host = ready_host("mysql-8.4");
    host.has_outdated_login = true;

    EXPECT_THAT(
        std::get<MakeAccounts>(plan_of_host(host).front()).change.statements,
        HasSubstr("ALTER USER 'mmm_agent'@'localhost' IDENTIFIED WITH caching_sha2_password"));
}

TEST(TheLogs, KeepTheirNames)
{
    const PresentLogs elsewhere{
        "/var/lib/mysql/", "/var/log/mysql/mysql-bin", "/var/lib/mysql/relay/db.one", true};
    EXPECT_EQ(log_names(elsewhere, false).binary, "/var/log/mysql/mysql-bin");
    EXPECT_EQ(log_names(elsewhere, false).relay, "/var/lib/mysql/relay/db.one.log");
    EXPECT_EQ(log_names({"/d/", "/d/my logs"}, false).binary, "\"my logs\"");
    EXPECT_EQ(log_names({"/d/"}, false).binary, "binlog");
}

TEST(TheLogs, LoseTheHostsNameOnlyWhileTheyAreNotInUse)
{
    const PresentLogs of_host{"/var/lib/mysql/", "", "/var/lib/mysql/M2-relay-bin", false};
    EXPECT_EQ(log_names(of_host, true).relay, "M2-relay-bin");
    EXPECT_EQ(log_names(of_host, false).relay, "relay-bin");
}

TEST(AHostOfMmm, KeepsItsAccountsAndItsServerId)
{
    auto host = new_host();
    host.server_id = 17;
    host.accounts = {"'mmm_agent'@'192.168.0.65'"};

    const auto steps = plan_of_host(host);

    EXPECT_THAT(
        std::get<MakeAccounts>(steps.front()).change.statements,
        AllOf(
            HasSubstr(
                "\nCREATE USER 'mmm_replication'@'192.168.0.65' IDENTIFIED BY 'secret-r' "
                "PASSWORD EXPIRE NEVER;\n"),
            HasSubstr("\nALTER USER 'mmm_agent'@'192.168.0.65' IDENTIFIED BY 'secret-a';\n"),
            Not(HasSubstr("DROP USER"))));
    EXPECT_THAT(std::get<WriteSettings>(steps[2]).text, HasSubstr("\nserver_id = 17\n"));
}

TEST(AHostOfMmm, WithAnOldServerGetsItsPasswordsByGrant)
{
    auto host = new_host();
    host.series = *model::parse_series("mysql-5.6");
    host.accounts = {"'mmm_agent'@'192.168.0.65'"};

    EXPECT_THAT(
        std::get<MakeAccounts>(plan_of_host(host).front()).change.statements,
        HasSubstr(
            "\nGRANT USAGE ON *.* TO 'mmm_agent'@'192.168.0.65' IDENTIFIED BY 'secret-a';\n"));
}

TEST(AReplica, IsToldTheNewPassword)
{
    auto host = new_host();
    host.replicates = true;
    host.credentials = "another";

    const auto steps = plan_of_host(host);

    EXPECT_EQ(
        std::get<TellReplica>(steps.at(2)).statements,
        "SET autocommit = 1;\nSET sql_mode = '';\nSET sql_log_off = 1 /*M! , slow_query_log = 0 "
        "*/;\nSTOP SLAVE;\nCHANGE MASTER TO MASTER_PASSWORD = "
        "'secret-r';\nSTART "
        "SLAVE;\n");
}

TEST(AReplica, IsToldInWordsThatEveryReleaseOfItsSeriesKnows)
{
    const auto told = [](std::string_view series) {
        auto host = new_host();
        host.series = model::parse_series(series).value();
        host.replicates = true;
        host.credentials = "another";
        return std::get<TellReplica>(plan_of_host(host).at(2)).statements;
    };

    EXPECT_THAT(told("mysql-8.0.22"), HasSubstr("STOP SLAVE IO_THREAD;\nCHANGE MASTER TO "));
    EXPECT_THAT(
        told("mysql-8.4"), HasSubstr("STOP REPLICA IO_THREAD;\nCHANGE REPLICATION SOURCE TO "));
}

TEST(ANewPassword, IsTriedFirstAndLeavesTheOtherAccountAlone)
{
    auto host = ready_host("mariadb-10.11");
    host.credentials = "[mmm_agent]\npassword = secret-a\n[mmm_replication]\npassword = older\n";

    const auto change = std::get<MakeAccounts>(plan_of_host(host).front()).change;

    EXPECT_THAT(
        change.trial,
        HasSubstr("'mmm_trial'@'nowhere.invalid' IDENTIFIED BY 'secret-r';\nDROP USER"));
    EXPECT_THAT(
        change.statements,
        AllOf(testing::EndsWith("IDENTIFIED BY 'secret-r';\n"), Not(HasSubstr("secret-a"))));
    EXPECT_THAT(
        change.undo,
        HasSubstr("ALTER USER 'mmm_replication'@'192.168.0.65' IDENTIFIED BY 'older', "));
}

TEST(AccountsWithHostNames, AreFoundAmongOthers)
{
    const ServerInUse server{
        {{"hostname", "DB1"}},
        {"'a'@'%'",
         "'a'@'10.0.%'",
         "'a'@'10.0.0.0/255.0.0.0'",
         "'a'@'fd00::1'",
         "'a'@'localhost'",
         "'root'@'db1'",
         "'role'@''",
         "'a'@'db1'",
         "'a'@'%.example'"}};

    EXPECT_THAT(accounts_with_host_names(server), ElementsAre("'a'@'db1'", "'a'@'%.example'"));
}

TEST(AnApplication, HearsOnlyOfSettingsThatChange)
{
    ServerInUse server{
        {{"read_only", "OFF"},
         {"sync_binlog", "1"},
         {"log_bin", "ON"},
         {"bind_address", ""},
         {"auto_increment_increment", "1"}}};
    const auto* settings = "[mysqld]\nbind_address = *\nlog_bin = binlog\nsync_binlog = "
                           "1\nread_only = 1\nauto_increment_increment = 2\n";
    EXPECT_THAT(effects_on_application(server, settings), IsEmpty());

    server.has_own_schemas = true;
    EXPECT_THAT(
        effects_on_application(server, settings),
        ElementsAre(HasSubstr("read_only = 1: "), HasSubstr("auto_increment_increment = 2: ")));
}

TEST(AHostInACluster, KeepsThePasswordOfPcs)
{
    auto host = new_host();
    host.has_sample_cluster = false;
    host.has_cluster = true;

    EXPECT_THAT(described(plan_of_host(host)), Not(testing::Contains(HasSubstr("hacluster"))));
}

TEST(AServerOfTheCluster, IsNotRestartedBySystemd)
{
    auto host = new_host();
    host.unit.clear();

    EXPECT_THAT(
        described(plan_of_host(host)), Not(testing::Contains(HasSubstr("restart mariadb"))));
}

TEST(TheAccounts, AreForEachHostsAddressWhateverItsNetwork)
{
    auto cluster = three_hosts();
    cluster.masters.back().address = "10.0.0.66";
    cluster.slaves.front().address = "FD00:0:0::67";
    const auto text = "account_addresses 10.1.0.66\n" + description_text(cluster, {"a", "r", "c"});

    EXPECT_THAT(
        member_addresses(wanted_by(text).config, {}),
        ElementsAre("192.168.0.65", "10.0.0.66", "fd00::67", "10.1.0.66"));
    EXPECT_FALSE(check_account_addresses(wanted_by("account_addresses 10.1.0.%\n").config));
}

/// A host of 0.6.0, with the account of a second site and that of a former member.
HostSituation host_with_old_accounts()
{
    auto host = ready_host("mariadb-10.11");
    host.accounts = {"'mmm_agent'@'localhost'"};
    host.server.accounts = {
        "'mmm_agent'@'localhost'",
        "'mmm_agent'@'%'",
        "'mmm_replication'@'192.168.0.0/255.255.255.0'",
        "'mmm_replication'@'192.168.0.68'",
        "'mmm_replication'@'192.168.0.165'",
        "'app'@'%'"};
    host.account_use.earlier_addresses = {"192.168.0.65", "192.168.0.68"};
    return host;
}

TEST(TheAccounts, OfANetworkOrAFormerMemberGoAfterTheNewOnesAreMade)
{
    auto host = host_with_old_accounts();
    host.account_use.demands = {{"'mmm_agent'@'%'", "REQUIRE X509"}};
    host.account_use.sessions = {
        {"mmm_replication", "192.168.0.67", "M1"}, {"mmm_replication", "192.168.0.165", "M1"}};

    const auto steps = plan_of_host(host);

    ASSERT_GE(steps.size(), 2U);
    EXPECT_THAT(
        std::get<MakeAccounts>(steps[0]).change.statements,
        AllOf(
            HasSubstr("ALTER USER 'mmm_agent'@'192.168.0.67' REQUIRE X509;"),
            Not(HasSubstr("'mmm_replication'@'192.168.0.67' REQUIRE"))));
    EXPECT_THAT(
        std::get<DropAccounts>(steps[1]).accounts,
        ElementsAre(
            "'mmm_agent'@'%'",
            "'mmm_replication'@'192.168.0.0/255.255.255.0'",
            "'mmm_replication'@'192.168.0.68'"));
}

TEST(TheAccounts, OfAHostStayUntilItHasLeftTheCluster)
{
    auto host = host_with_old_accounts();
    host.account_use.running_addresses = {"192.168.0.68"};

    EXPECT_THAT(
        accounts_to_drop(wanted_three().config, host.account_use, host.server.accounts),
        Not(testing::Contains(HasSubstr("192.168.0.68"))));
}

TEST(TheAccounts, StayWhileSomebodyElseReliesOnThem)
{
    auto host = host_with_old_accounts();
    host.account_use.sessions = {{"mmm_replication", "192.168.0.50", "M1"}};
    host.account_use.definers = {"'mmm_agent'@'%'"};

    const auto steps = plan_host(wanted_three().config, host);

    ASSERT_FALSE(steps);
    EXPECT_THAT(
        steps.error().message,
        AllOf(
            HasSubstr("192.168.0.50 is logged in as mmm_replication on M1"),
            HasSubstr("'mmm_agent'@'%' is the definer")));
}

/// Names and values of an option file, without comments.
std::set<std::string> settings_in(const std::string& text)
{
    std::set<std::string> settings;
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) {
        const auto words = trim(std::string_view(line).substr(0, line.find('#')));
        if (!words.empty()) {
            settings.insert(std::string(words));
        }
    }
    return settings;
}

TEST(TheSettings, HaveNoParallelWorkersOnMariadb105)
{
    EXPECT_EQ(
        settings_text(*model::parse_series("mariadb-10.5"), {.server_id = 1, .master = 1})
            .find("parallel"),
        std::string::npos);
}

TEST(TheSettings, AreThoseOfTheDocument)
{
    std::stringstream document;
    document << std::ifstream(MMM_DOCS "/manual-setup.md").rdbuf();
    const auto text = document.str();
    const auto begin = text.find('\n', text.find("```ini")) + 1;

    EXPECT_EQ(
        settings_in(
            settings_text(*model::parse_series("mariadb-10.11"), {.server_id = 1, .master = 1})),
        settings_in(text.substr(begin, text.find("```", begin) - begin)));
}

struct Example {
    const char* series;
    std::vector<std::string> has;
    std::vector<std::string> lacks;
};

class SettingsOf : public testing::TestWithParam<Example> {};

TEST_P(SettingsOf, HaveTheNamesOfTheSeries)
{
    PlaceInCluster slave;
    slave.server_id = 3;
    const auto settings =
        settings_in(settings_text(*model::parse_series(GetParam().series), slave));
    for (const auto& name : GetParam().has) {
        EXPECT_TRUE(settings.contains(name)) << name;
    }
    for (const auto& name : GetParam().lacks) {
        EXPECT_FALSE(settings.contains(name)) << name;
    }
}

TEST(AMastersLog, HasToExpireByItselfWhereNobodyReplicatesFromIt)
{
    const auto series = *model::parse_series("mariadb-11.8");
    EXPECT_FALSE(would_keep_log_for_ever(series, {.master = 1}));
    EXPECT_TRUE(would_keep_log_for_ever(series, {.master = 1, .masters = 3}));
    EXPECT_TRUE(would_keep_log_for_ever(series, {.master = 1, .has_source = true}));
}

INSTANTIATE_TEST_SUITE_P(
    Series,
    SettingsOf,
    testing::Values(
        Example{"mariadb-10.11", {"skip_slave_start"}, {"slave_connections_needed_for_purge = 0"}},
        Example{
            "mariadb-11.8", {"slave_connections_needed_for_purge = 0"}, {"super_read_only = 1"}},
        Example{"mysql-5.6", {"skip_slave_start", "gtid_mode = ON"}, {"super_read_only = 1"}},
        Example{
            "mysql-5.7",
            {"relay_log = relay-bin", "loose_relay_log_info_repository = TABLE"},
            {"plugin_load_add = mysql_clone.so"}},
        Example{
            "mysql-8.0",
            {"skip_slave_start", "super_read_only = 1", "plugin_load_add = mysql_clone.so"},
            {"skip_replica_start"}},
        Example{
            "mysql-9.7",
            {"skip_replica_start", "log_replica_updates", "super_read_only = 1"},
            {"skip_slave_start", "gtid_strict_mode = 1"}}));

} // namespace
} // namespace mmm::config_tool
