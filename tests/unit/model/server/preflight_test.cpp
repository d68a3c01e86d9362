// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/preflight.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace mmm::model {
namespace {

const std::vector<std::string> all_privileges{
    "BINLOG MONITOR",
    "SLAVE MONITOR",
    "PROCESS",
    "RELOAD",
    "REPLICATION SLAVE ADMIN",
    "REPLICATION MASTER ADMIN",
    "READ_ONLY ADMIN",
    "CONNECTION ADMIN",
    "BINLOG ADMIN",
    "EVENT",
    "SUPER"};

PreflightHost good_host(const std::string& name, unsigned number)
{
    const auto id = std::to_string(number);
    PreflightHost host;
    host.name = name;
    host.address = "192.0.2." + id;
    host.is_master = name.front() == 'm';
    host.facts.emplace().identity.server_id = number;
    host.facts->version = "10.11.6-MariaDB";
    host.settings = ServerSettings{
        {{"server_id", id},
         {"log_bin", "ON"},
         {"log_slave_updates", "ON"},
         {"gtid_strict_mode", "ON"},
         {"binlog_format", "ROW"},
         {"sync_binlog", "1"},
         {"innodb_flush_log_at_trx_commit", "1"},
         {"auto_increment_increment", "2"},
         {"auto_increment_offset", id},
         {"replicate_do_db", ""}},
        all_privileges};
    return host;
}

void follow(PreflightHost& host, const std::string& source)
{
    auto& link = host.facts->link.emplace();
    link.source_host = source;
    link.uses_gtid = true;
}

/// A good set: m1 and m2 in a ring, s1 behind m1.
struct Set {
    PreflightHost m1 = good_host("m1", 1);
    PreflightHost m2 = good_host("m2", 2);
    PreflightHost s1 = good_host("s1", 3);

    Set()
    {
        follow(m1, m2.address);
        follow(m2, m1.address);
        follow(s1, m1.address);
    }

    [[nodiscard]] std::vector<std::string> faults_of_m1() const
    {
        std::vector<std::string> lines;
        for (const auto& fault : preflight_faults(m1, {m2, s1})) {
            EXPECT_EQ(fault.host, "m1");
            lines.push_back(fault.text());
        }
        return lines;
    }

    void set(const std::string& variable, const std::string& value)
    {
        m1.settings->variables[variable] = value;
    }
};

TEST(AnApplierThatSkipsRows, IsAFaultOfAMasterAndAWarningOfASlave)
{
    Set set;
    set.set("slave_skip_errors", "1050,1396");
    EXPECT_TRUE(set.faults_of_m1().empty());

    set.set("slave_skip_errors", "1032,1062");
    set.s1.settings->variables["replica_exec_mode"] = "IDEMPOTENT";
    const auto of_master = preflight_faults(set.m1, {});
    const auto of_slave = preflight_faults(set.s1, {});

    ASSERT_EQ(of_master.size(), 1U);
    ASSERT_EQ(of_slave.size(), 1U);
    EXPECT_TRUE(
        of_master[0].text().starts_with("slave_skip_errors is \"1032,1062\": ") &&
        !of_master[0].is_warning);
    EXPECT_TRUE(of_slave[0].text().starts_with("replica_exec_mode is ") && of_slave[0].is_warning);
}

TEST(MastersThatDiffer, AreNamedWithoutTheValues)
{
    Set set;
    set.set("init_connect", "SET @key = 'secret'");
    set.m2.settings->variables["init_connect"] = "";
    set.s1.settings->variables["init_connect"] = "";

    EXPECT_EQ(
        set.faults_of_m1(),
        std::vector<std::string>{
            "after a failover the application would get different settings: m2 has a different "
            "init_connect; set the same values on both masters"});
}

TEST(AGoodSet, HasNoFault)
{
    const Set set;

    EXPECT_EQ(set.faults_of_m1(), std::vector<std::string>{});
    EXPECT_TRUE(preflight_faults(set.m2, {set.m1, set.s1}).empty());
    EXPECT_TRUE(preflight_faults(set.s1, {set.m1, set.m2}).empty());
}

TEST(AGoodSet, MayBeSeenByOneHostOnly)
{
    Set set;
    set.m2.facts.reset();
    set.m2.settings.reset();
    set.s1.facts.reset();
    set.s1.settings.reset();

    EXPECT_EQ(set.faults_of_m1(), std::vector<std::string>{});
    EXPECT_TRUE(preflight_faults(set.m1, {}).empty());
}

struct Example {
    const char* name;
    void (*spoil)(Set&);
    const char* expected;
};

class AFault : public testing::TestWithParam<Example> {};

TEST_P(AFault, IsToldWithItsRemedy)
{
    Set set;
    GetParam().spoil(set);

    EXPECT_EQ(set.faults_of_m1(), std::vector<std::string>{GetParam().expected});
}

INSTANTIATE_TEST_SUITE_P(
    OfTheServer,
    AFault,
    testing::Values(
        Example{
            "log_bin",
            [](Set& set) { set.set("log_bin", "OFF"); },
            "log_bin is \"OFF\": without a binary log no other host can replicate from this one; "
            "set log_bin in my.cnf"},
        Example{
            "log_slave_updates",
            [](Set& set) { set.set("log_slave_updates", "OFF"); },
            "log_slave_updates is \"OFF\": replicated transactions must be in the binary log to be "
            "passed on; set log_slave_updates=ON in my.cnf"},
        Example{
            "gtid_strict_mode",
            [](Set& set) { set.set("gtid_strict_mode", "OFF"); },
            "gtid_strict_mode is \"OFF\": diverging transactions would go unnoticed; set "
            "gtid_strict_mode=ON in my.cnf"},
        Example{
            "server_id",
            [](Set& set) { set.set("server_id", "0"); },
            "server_id is \"0\": replication needs a non-zero server_id; give each host its own "
            "server_id"},
        Example{
            "binlog_format",
            [](Set& set) { set.set("binlog_format", "STATEMENT"); },
            "binlog_format is \"STATEMENT\": statements may give different results on replicas; "
            "set binlog_format=ROW (or MIXED) in my.cnf"},
        Example{
            "sync_binlog",
            [](Set& set) { set.set("sync_binlog", "0"); },
            "sync_binlog is \"0\": a crash of the host can lose committed transactions; set "
            "sync_binlog=1 in my.cnf"},
        Example{
            "flush_log",
            [](Set& set) { set.set("innodb_flush_log_at_trx_commit", "2"); },
            "innodb_flush_log_at_trx_commit is \"2\": a crash of the host can lose committed "
            "transactions; set innodb_flush_log_at_trx_commit=1 in my.cnf"},
        Example{
            "filter",
            [](Set& set) { set.set("replicate_wild_ignore_table", "tmp.%"); },
            "replicate_wild_ignore_table is \"tmp.%\": a host with replication filters cannot "
            "become the writer; remove the filter from my.cnf"}),
    [](const auto& example) { return example.param.name; });

INSTANTIATE_TEST_SUITE_P(
    OfTheAccount,
    AFault,
    testing::Values(
        Example{
            "one_privilege",
            [](Set& set) { std::erase(set.m1.settings->privileges, "READ_ONLY ADMIN"); },
            "the agent's account lacks privileges: READ_ONLY ADMIN; \"mmm_config host\" grants "
            "what is missing, and \"mmm_config grants --server mariadb-10.11\" prints the "
            "statements for each host"},
        Example{
            "two_privileges",
            [](Set& set) {
                std::erase(set.m1.settings->privileges, "PROCESS");
                std::erase(set.m1.settings->privileges, "RELOAD");
            },
            "the agent's account lacks privileges: PROCESS, RELOAD; \"mmm_config host\" grants "
            "what is missing, and \"mmm_config grants --server mariadb-10.11\" prints the "
            "statements for each host"}),
    [](const auto& example) { return example.param.name; });

INSTANTIATE_TEST_SUITE_P(
    OfThePlaceAmongOthers,
    AFault,
    testing::Values(
        Example{
            "server_id_clash",
            [](Set& set) { set.s1.facts->identity.server_id = 1; },
            "server_id 1 is used by s1 as well: they would drop each other's transactions; give "
            "each host its own server_id"},
        Example{
            "increment_too_small",
            [](Set& set) { set.set("auto_increment_increment", "1"); },
            "auto_increment_increment is 1 with 2 masters: generated keys could collide after a "
            "failover; set it to 2"},
        Example{
            "offset_too_large",
            [](Set& set) { set.set("auto_increment_offset", "3"); },
            "auto_increment_offset is 3, above auto_increment_increment 2: the server ignores it; "
            "set an offset from 1 to 2"},
        Example{
            "offset_clash",
            [](Set& set) { set.set("auto_increment_offset", "2"); },
            "auto_increment_offset is 2 on this host and on m2: generated keys could collide after "
            "a failover; give each master its own offset"},
        Example{
            "virtual_source",
            [](Set& set) { set.m1.facts->link->source_host = "192.0.2.70"; },
            "replicates from 192.0.2.70, which is not the fixed address of a cluster host (a "
            "virtual address can move to a server with a different binary log); use a host's own "
            "address"},
        Example{
            "source_by_position",
            [](Set& set) { set.m1.facts->link->uses_gtid = false; },
            "replicates from 192.0.2.2 by file and position; use CHANGE MASTER TO "
            "MASTER_USE_GTID=slave_pos"}),
    [](const auto& example) { return example.param.name; });

INSTANTIATE_TEST_SUITE_P(
    OfTheBinaryLog,
    AFault,
    testing::Values(
        Example{
            "ignored_database",
            [](Set& set) { set.set("binlog_ignore_db", "tmp"); },
            "binlog_ignore_db is \"tmp\": changes that the binary log leaves out are missing on "
            "all replicas, and replication stops when a later change needs them; remove the filter "
            "from my.cnf"},
        Example{
            "chosen_database",
            [](Set& set) { set.set("binlog_do_db", "shop"); },
            "binlog_do_db is \"shop\": changes that the binary log leaves out are missing on all "
            "replicas, and replication stops when a later change needs them; remove the filter "
            "from my.cnf"},
        Example{
            "log_in_innodb",
            [](Set& set) { set.set("binlog_storage_engine", "InnoDB"); },
            "binlog_storage_engine is \"InnoDB\": a binary log in InnoDB supports neither binlog "
            "positions for replicas nor semi-synchronous replication; remove it from my.cnf"}),
    [](const auto& example) { return example.param.name; });

INSTANTIATE_TEST_SUITE_P(
    OfTheWayToIt,
    AFault,
    testing::Values(
        Example{
            "not_reached_at_its_address",
            [](Set& set) {
                set.m1.unreachable = "refused";
                set.m1.error_number = 2003;
            },
            "the server is running, but cannot be reached at this host's own address 192.0.2.1, "
            "which replicas and clients use: refused; check the firewalls, and bind_address and "
            "skip_networking on m1"},
        Example{
            "another_host_not_reached",
            [](Set& set) {
                set.m2.unreachable = "timed out";
                set.m2.error_number = 2003;
            },
            "the server of m2 cannot be reached from this host: timed out; if m2 has had its "
            "\"mmm_config host\" already, check the firewalls, and bind_address and "
            "skip_networking on m2"},
        Example{
            "not_at_the_addresses_of_roles",
            [](Set& set) { set.set("bind_address", "192.0.2.1"); },
            "bind_address is \"192.0.2.1\": the server does not answer at the writer and reader "
            "addresses that this host gets; set bind_address=* in my.cnf"}),
    [](const auto& example) { return example.param.name; });

/// What is told of a good set with this setup.
std::vector<Fault> told(const Set& set, const PreflightSetup& setup)
{
    return preflight_faults(set.m1, {set.m2, set.s1}, setup);
}

TEST(AWarning, IsWhatGoesWrongOnlyLater)
{
    Set set;
    set.set("slave_net_timeout", "60");
    set.m1.settings->memory_tables = {"a.t", "a.u", "a.v", "a.w", "a.x", "a.y", "a.z"};

    const auto found = told(set, {.enabled_units = {"mariadb.service", "mariadb.socket"}});

    ASSERT_EQ(found.size(), 3U);
    EXPECT_TRUE(std::ranges::all_of(found, &Fault::is_warning));
    EXPECT_TRUE(found[0].text().starts_with("slave_net_timeout is \"60\": ")) << found[0].text();
    EXPECT_NE(found[1].text().find(": a.t, a.u, a.v, a.w, a.x and 2 more; "), std::string::npos);
    EXPECT_TRUE(found[2].text().ends_with("disable --now mariadb.service mariadb.socket"));
}

TEST(ASlave, HasToLetItsLogExpireByItself)
{
    Set set;
    for (auto* host : {&set.m1, &set.s1}) {
        host->settings->variables["slave_connections_needed_for_purge"] = "1";
    }
    EXPECT_EQ(set.faults_of_m1(), std::vector<std::string>{});
    set.m1.may_lack_replica = true;
    EXPECT_EQ(set.faults_of_m1().size(), 1U) << "so has a standby's master";
    ASSERT_EQ(preflight_faults(set.s1, {set.m1, set.m2}).size(), 1U);

    set.s1.settings->variables["slave_connections_needed_for_purge"] = "0";
    EXPECT_TRUE(preflight_faults(set.s1, {set.m1, set.m2}).empty());
}

TEST(Privileges, MayBeGrantedAllAtOnce)
{
    Set set;
    set.m1.settings->privileges = {"ALL PRIVILEGES"};

    EXPECT_EQ(set.faults_of_m1(), std::vector<std::string>{});
}

TEST(Privileges, MayHaveTheirNewerNames)
{
    Set set;
    for (auto& privilege : set.m1.settings->privileges) {
        if (privilege == "SLAVE MONITOR") {
            privilege = "REPLICA MONITOR";
        } else if (privilege == "REPLICATION SLAVE ADMIN") {
            privilege = "REPLICATION REPLICA ADMIN";
        }
    }

    EXPECT_EQ(set.faults_of_m1(), std::vector<std::string>{});
}

TEST(ASource, MayBeNamedByTheHostsName)
{
    Set set;
    set.m1.facts->link->source_host = "m2";

    EXPECT_EQ(set.faults_of_m1(), std::vector<std::string>{});
}

TEST(ASlave, MayHaveAnyAutoIncrement)
{
    Set set;
    set.s1.settings->variables["auto_increment_increment"] = "1";
    set.s1.settings->variables["auto_increment_offset"] = "1";

    EXPECT_TRUE(preflight_faults(set.s1, {set.m1, set.m2}).empty());
    EXPECT_EQ(set.faults_of_m1(), std::vector<std::string>{});
}

TEST(ASpoiltHost, HasAllItsFaultsToldInOneRun)
{
    Set set;
    set.s1.facts->identity.server_id = 1;
    set.m1.facts->link->source_host = "192.0.2.70";
    set.m1.facts->link->uses_gtid = false;
    set.m1.settings = ServerSettings{};

    const auto faults = set.faults_of_m1();

    for (const std::string word :
         {"log_bin",
          "log_slave_updates",
          "gtid_strict_mode",
          "sync_binlog",
          "innodb_flush_log_at_trx_commit",
          "auto_increment_increment",
          "BINLOG MONITOR, SLAVE MONITOR, PROCESS, RELOAD",
          "server_id 1",
          "192.0.2.70, which is not the fixed address of a cluster host",
          "by file and position"}) {
        EXPECT_TRUE(std::ranges::any_of(faults, [&](const std::string& fault) {
            return fault.find(word) != std::string::npos;
        })) << word;
    }
}

/// The same on MySQL 9.7.
Set mysql_set(const std::string& gtid_mode)
{
    Set set;
    for (auto* host : {&set.m1, &set.m2, &set.s1}) {
        auto& facts = *host->facts;
        facts.family = ServerFamily::mysql;
        facts.version = "9.7.4-2";
        facts.uses_gtid = gtid_mode == "ON";
        facts.link->uses_gtid = facts.uses_gtid;
        facts.identity.uuid =
            "7813ef1f-e5b7-11f1-bf7d-02fc0000000" + std::to_string(facts.identity.server_id);
        auto& variables = host->settings->variables;
        variables.erase("gtid_strict_mode");
        variables["log_replica_updates"] = "ON";
        variables["gtid_mode"] = gtid_mode;
        variables["enforce_gtid_consistency"] = gtid_mode;
        variables["relay_log_recovery"] = "ON";
        variables["clone_buffer_size"] = "4194304";
        host->settings->privileges = {"ALL PRIVILEGES"};
    }
    return set;
}

TEST(AGoodMysqlHost, HasNoFaultsWithGtidNorWithout)
{
    EXPECT_EQ(mysql_set("ON").faults_of_m1(), std::vector<std::string>{});
    EXPECT_EQ(mysql_set("OFF").faults_of_m1(), std::vector<std::string>{});
}

TEST(AMysqlHost, HasTheFaultsOfItsFamilyTold)
{
    auto set = mysql_set("ON");
    set.set("log_replica_updates", "OFF");
    set.set("enforce_gtid_consistency", "WARN");
    set.m1.facts->link->uses_gtid = false;
    set.m1.facts->identity.uuid = set.s1.facts->identity.uuid;
    set.m1.settings->privileges = {"PROCESS", "USAGE", "BACKUP_ADMIN"};
    const auto faults = set.faults_of_m1();

    ASSERT_EQ(faults.size(), 5U);
    EXPECT_TRUE(faults[0].starts_with("log_replica_updates is \"OFF\"")) << faults[0];
    EXPECT_TRUE(faults[1].starts_with("enforce_gtid_consistency is \"WARN\"")) << faults[1];
    EXPECT_NE(faults[2].find("lacks privileges: REPLICATION CLIENT, "), std::string::npos);
    EXPECT_NE(faults[2].find("grants --server mysql-9.7"), std::string::npos) << faults[2];
    EXPECT_NE(
        faults[3].find("is used by s1 as well, because this host is a copy of it"),
        std::string::npos)
        << faults[3];
    EXPECT_NE(faults[4].find("use auto position"), std::string::npos) << faults[4];
}

TEST(AMysqlHost, IsWarnedWhenItCannotBeCopied)
{
    auto set = mysql_set("ON");
    set.m1.settings->variables.erase("clone_buffer_size");
    const auto faults = preflight_faults(set.m1, {set.m2, set.s1});

    ASSERT_EQ(faults.size(), 1U);
    EXPECT_TRUE(faults[0].is_warning);
    EXPECT_TRUE(faults[0].text().starts_with("the plugin \"clone\" is not loaded"))
        << faults[0].text();

    set.m1.facts->version = "5.7.44";
    EXPECT_EQ(set.faults_of_m1(), std::vector<std::string>{});
}

TEST(AMysqlHost, NeedsAPlaceThatOutlastsACrashOnlyWithoutGtid)
{
    for (const auto& [mode, count] : {std::pair{"ON", 0U}, std::pair{"OFF", 2U}}) {
        auto set = mysql_set(mode);
        set.set("relay_log_info_repository", "FILE");
        set.set("relay_log_recovery", "OFF");
        EXPECT_EQ(set.faults_of_m1().size(), count) << mode;
    }
}

TEST(AMysqlHost, WithoutGtidIsWarnedOfWorkersThatChangeTheOrderOfCommits)
{
    const auto warnings = [](const char* gtid_mode, const char* workers, const char* keeps_order) {
        auto set = mysql_set(gtid_mode);
        set.set("replica_parallel_workers", workers);
        set.set("replica_preserve_commit_order", keeps_order);
        return std::ranges::count_if(told(set, {}), [](const Fault& fault) {
            return fault.is_warning && fault.text().starts_with("replica_preserve_commit_order");
        });
    };

    EXPECT_EQ(warnings("OFF", "4", "OFF"), 1);
    EXPECT_EQ(warnings("OFF", "4", "ON"), 0);
    EXPECT_EQ(warnings("OFF", "1", "OFF"), 0);
    EXPECT_EQ(warnings("ON", "4", "OFF"), 0);
}

TEST(AMysqlHost, IsNotFineWhereNothingCouldBeRead)
{
    auto set = mysql_set("ON");
    set.m1.settings->unread = {"the replication filters: denied"};
    EXPECT_EQ(
        set.faults_of_m1(),
        std::vector<std::string>{"not checked: the replication filters: denied"});
}

TEST(AMysqlHost, TakesNoLongPasswordForReplication)
{
    const auto set = mysql_set("ON");
    EXPECT_TRUE(told(set, {.replication_password_length = 32}).empty());
    ASSERT_EQ(told(set, {.replication_password_length = 33}).size(), 1U);
    EXPECT_TRUE(told(Set{}, {.replication_password_length = 33}).empty());
}

TEST(AMysqlHost, MustNotStayHalfWayToGtids)
{
    const auto faults = mysql_set("ON_PERMISSIVE").faults_of_m1();

    ASSERT_EQ(faults.size(), 1U);
    EXPECT_TRUE(faults[0].starts_with("gtid_mode is \"ON_PERMISSIVE\"")) << faults[0];
}

TEST(AMysqlHost, HasNoParallelWorkersInTheOldestVersion)
{
    auto set = mysql_set("ON");
    set.set("slave_parallel_workers", "4");
    EXPECT_EQ(set.faults_of_m1(), std::vector<std::string>{});

    set.m1.facts->version = "5.6.24-log";
    const auto faults = set.faults_of_m1();

    ASSERT_EQ(faults.size(), 1U);
    EXPECT_TRUE(faults[0].starts_with("slave_parallel_workers is \"4\"")) << faults[0];
}

TEST(AStandby, MayReplicateFromItsSource)
{
    Set set;
    set.m1.facts->link->source_host = "198.51.100.1";
    EXPECT_EQ(preflight_faults(set.m1, {set.m2}).size(), 1U);
    EXPECT_TRUE(preflight_faults(set.m1, {set.m2}, {.source = {"198.51.100.1"}}).empty());
}

TEST(TheAdviceOnEngines, NamesTheTableAsAStatementNeedsIt)
{
    EXPECT_EQ(engines_fault({"shop.log"}).next.text(), "ALTER TABLE shop.log ENGINE=InnoDB");
    EXPECT_EQ(
        engines_fault({"my@002dshop.log", "shop.b"}).next.text(),
        "ALTER TABLE `my-shop`.log ENGINE=InnoDB, and the same for the others");
}

} // namespace
} // namespace mmm::model
