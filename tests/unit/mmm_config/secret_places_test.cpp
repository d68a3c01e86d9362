// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Where the secrets of cluster.conf may go: the third vote, the server's option files, a removed
// host.
#include "lib/base/cat.h"
#include "lib/base/result.h"
#include "lib/base/text.h"
#include "lib/model/server/secret_settings.h"
#include "lib/tools/model/configuration/cluster_commands.h"
#include "lib/tools/setup/brought_files.h"
#include "lib/tools/setup/described_settings.h"
#include "lib/tools/setup/host_plan.h"
#include "lib/tools/setup/interim_settings.h"
#include "lib/tools/setup/leave_plan.h"
#include "lib/tools/setup/settings_files.h"
#include "lib/tools/setup/site_settings.h"
#include "mmm-compat/mmm_config/prepare_third_vote.h"
#include "mmm-compat/mmm_config/removed_host.h"
#include "tests/unit/mmm_config/a_description.h"
#include "tests/unit/mmm_config/fake_host.h"

#include <gmock/gmock.h>

#include <string>
#include <utility>

namespace mmm::config_tool {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::Each;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

Wanted with_secrets(const NewCluster& cluster)
{
    const auto text =
        description_text(cluster, {"hidden-a", "hidden-r", "for-pcs", "hidden-t-of-20-letters"}) +
        "# it was hidden-1\nMonitoring_Password=hidden-2\nlease 5s # hidden-3\n"
        "<server default>\ninit_connect = SET @a = 'hidden-4'\n</server>\n";
    auto wanted = wanted_by(text);
    wanted.shared_text = text;
    return wanted;
}

NewCluster two_hosts()
{
    auto cluster = three_hosts();
    cluster.slaves.clear();
    return cluster;
}

TEST(AThirdVote, ThatIsANodeIsSentOnlyThePasswordOfPcs)
{
    auto cluster = two_hosts();
    cluster.voter = NamedHost{.name = "arbiter", .address = "192.168.0.60"};
    const auto whole = with_secrets(cluster);
    FakeHost host;

    const auto sent = description_for_third_vote(whole, host);

    EXPECT_THAT(sent.to_keep, AllOf(HasSubstr("for-pcs"), Not(HasSubstr("hidden"))));
    EXPECT_EQ(sent.for_setup, sent.to_keep);
    auto theirs = wanted_by(sent.to_keep);
    theirs.shared_text = sent.to_keep;
    EXPECT_THAT(theirs.errors, testing::IsEmpty());
    EXPECT_EQ(
        model::cib_configuration(theirs.description), model::cib_configuration(whole.description));
    EXPECT_EQ(description_for_third_vote(theirs, host).to_keep, sent.to_keep);
}

TEST(AThirdVote, ThatIsADeviceIsSentThatPasswordOnlyUntilItIsInUse)
{
    auto cluster = two_hosts();
    cluster.quorum_device = NamedHost{.name = "arbiter", .address = "192.168.0.60"};
    FakeHost host;

    const auto first = description_for_third_vote(with_secrets(cluster), host);
    host.files["/etc/corosync/corosync.conf"] =
        "quorum {\ndevice {\nmodel: net\nnet {\nhost: 192.168.0.60\n}\n}\n}\n";

    EXPECT_THAT(first.for_setup, AllOf(HasSubstr("for-pcs"), Not(HasSubstr("hidden"))));
    EXPECT_THAT(first.to_keep, AllOf(Not(HasSubstr("for-pcs")), Not(HasSubstr("hidden"))));
    EXPECT_EQ(description_for_third_vote(with_secrets(cluster), host).for_setup, first.to_keep);
}

TEST(AServerSetting, IsASecretUnlessItIsKnownToBeHarmless)
{
    for (const auto* line :
         {"max_connections 500",
          "innodb_buffer_pool_size 2G",
          "long_query_time 0.5",
          "sql_mode ANSI,STRICT_ALL_TABLES",
          "sql_require_primary_key ON",
          "ssl_key /etc/mysql/key.pem",
          "default_password_lifetime 90",
          "log_output FILE",
          "default_time_zone +09:00",
          "slow_query_log_file /var/log/slow.log",
          "plugin_load_add server_audit",
          "file_key_management_filekey FILE:/etc/mysql/key",
          "character_set_server utf8mb4"}) {
        EXPECT_TRUE(model::is_harmless_setting(split(line).front(), split(line).back())) << line;
    }
    for (const auto* line :
         {"loose_file_key_management_filekey abc",
          "report_password 1234",
          "s3_access_key abc",
          "wsrep_sst_auth me:abc",
          "keyring_hashicorp_secret_id 1234",
          "init_connect SET",
          "wsrep_provider_options a=b",
          "unheard_of abc",
          "some_host me:abc@host",
          "some_path https://host/abc"}) {
        EXPECT_FALSE(model::is_harmless_setting(split(line).front(), split(line).back())) << line;
    }
}

TEST(AServerSetting, ThatIsASecretIsInNoPublicFile)
{
    const SiteSettings site{
        .kept = {R"(init_connect="")", "memlock"},
        .described = {R"(back_log="9")", R"(init_connect="hidden")", R"(loose_a_key="hidden")"}};
    const auto text = with_site_settings("[mysqld]\nread_only = 1\n", site);
    for (const auto& settings :
         {text, interim_settings(text, ""), plain_settings(text, true, false)}) {
        const auto files = split_settings(settings);
        EXPECT_THAT(
            files.for_all,
            AllOf(HasSubstr("back_log"), Not(HasSubstr("hidden")), Not(HasSubstr("init_connect"))));
        FakeHost host;
        host.files = {{"/public", files.for_all}, {secret_settings_path, files.for_server}};
        const auto read = read_settings(host, "/public");
        EXPECT_EQ(split_settings(read), files);
        EXPECT_EQ(site_settings_in(read).kept, site.kept);
        EXPECT_THAT(
            site_settings_in(read).described, testing::UnorderedElementsAreArray(site.described));
        EXPECT_FALSE(exposes_secret(host, "/public"));
        host.files["/public"] = settings;
        EXPECT_TRUE(exposes_secret(host, "/public"));
    }
}

TEST(AServerSetting, ThatIsASecretIsInNoCommandLineOrMessage)
{
    const auto config = with_secrets(three_hosts()).config;
    HostSituation situation;
    situation.name = "M1";
    situation.server.variables["init_connect"] = "";
    FakeHost host;
    host.answers = {
        {"hidden-4", Error{.code = Errc::tool_failed, .message = "wrong value hidden-4"}}};

    const auto tried = try_described_settings(config, situation, host, {});

    ASSERT_FALSE(tried);
    EXPECT_THAT(tried.error().message, AllOf(HasSubstr("init_connect"), Not(HasSubstr("hidden"))));
    EXPECT_THAT(host.commands(), Each(Not(HasSubstr("hidden"))));
    EXPECT_THAT(describe(variables_to_set(config, situation).at(0)), Not(HasSubstr("hidden")));
}

Wanted with_lines(const std::string& lines)
{
    return wanted_by(
        description_text(three_hosts(), {"a", "r", "c", "a-secret-of-20-letters"}) + lines);
}

TEST(AServerSetting, IsRefusedIfTheServerDoesNotKnowItsTimeZone)
{
    const auto config =
        with_lines("<server default>\ndefault_time_zone = Mars/Base\n</server>\n").config;
    HostSituation situation;
    situation.name = "M1";
    situation.server.variables["time_zone"] = "SYSTEM";
    FakeHost host;

    host.answers = {{"'Mars/Base') IS NULL", std::string("0\n")}};
    EXPECT_TRUE(try_described_settings(config, situation, host, {}));

    host.answers = {{"'Mars/Base') IS NULL", std::string("1\n")}};
    const auto tried = try_described_settings(config, situation, host, {});
    ASSERT_FALSE(tried);
    EXPECT_THAT(
        tried.error().message,
        AllOf(
            HasSubstr("cannot set default_time_zone = Mars/Base"),
            HasSubstr("the server does not know this time zone")));
}

TEST(AServerSetting, IsPlannedAsOnlineOrAsNeedingARestart)
{
    const auto config =
        with_lines("<server default>\nback_log = 100\nmax_connections = 500\n</server>\n").config;
    HostSituation situation;
    situation.name = "M1";
    situation.server.variables = {{"back_log", "80"}, {"max_connections", "300"}};
    FakeHost host;
    host.answers = {
        {"SET GLOBAL back_log",
         Error{.code = Errc::query_failed, .message = "read only", .number = 1238}},
        {"SET GLOBAL", Error{.code = Errc::query_failed, .message = "wrong type", .number = 1232}}};

    situation.static_variables = ask_static_variables(config, situation, host, {});

    const auto steps = variables_to_set(config, situation);
    ASSERT_EQ(steps.size(), 2U);
    EXPECT_EQ(describe(steps[0]), "back_log: 80 -> 100 (needs a restart)");
    EXPECT_EQ(describe(steps[1]), "max_connections: 300 -> 500 (online)");
}

TEST(TheTlsNames, AreValidatedWhenTheFileIsRead)
{
    EXPECT_THAT(
        with_lines("tls_names DB.example.com, *.example.com, fd00::1\n").errors,
        testing::IsEmpty());
    EXPECT_THAT(
        with_lines("tls_names db.example.com:3306\n").errors,
        ElementsAre(HasSubstr("'db.example.com:3306' is neither a DNS name nor an IP address")));
}

TEST(ARemovedHost, LosesNoFileThatOnlyItHas)
{
    const FileDigests own{
        .by_name = {{"backup.key", "1"}, {"cluster.conf", "1"}, {"rclone.conf", "1"}}};
    const FileDigests removed{
        .by_name = {
            {"backup.key", "2"},
            {"backup.key.old", "3"},
            {"cluster.conf", "2"},
            {"cluster.conf~", "3"},
            {"credentials.cnf.old", "1"},
            {"other.key", "1"},
            {"rclone.conf", "1"},
            {"rclone.conf.old", "2"}}};
    EXPECT_THAT(
        files_to_delete(own, removed),
        ElementsAre(
            "cluster.conf",
            "cluster.conf~",
            "credentials.cnf.old",
            "rclone.conf",
            "rclone.conf.old"));
}

TEST(ARemovedHost, ThatCannotBeCleanedIsNamedWithTheCommand)
{
    using Answer = std::pair<std::string, Result<std::string>>;
    const Answer is_slave1{"uname", std::string("slave1\n")};
    for (const auto& answer :
         {Answer{"ssh", Error{.code = Errc::tool_failed, .message = "no route"}},
          Answer{"uname", std::string("web1\n")},
          Answer{
              "cat /etc/corosync",
              std::string("nodelist {\nnode {\nring0_addr: 10.0.0.1\n}\n}\n")}}) {
        FakeHost host;
        host.answers = {answer, is_slave1};
        EXPECT_THAT(
            delete_secrets_on(
                {"slave1", "192.168.0.67"}, with_secrets(two_hosts()).config, host, true),
            ElementsAre(AllOf(HasSubstr("slave1 still has"), HasSubstr("rm -rf /etc/mmm-ha"))));
        EXPECT_THAT(host.commands(), Not(Contains(testing::ContainsRegex("rm |destroy"))));
    }
}

} // namespace
} // namespace mmm::config_tool
