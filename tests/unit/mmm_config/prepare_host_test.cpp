// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/host_plan.h"
#include "lib/tools/setup/server_places.h"
#include "mmm-compat/mmm_config/prepare_host.h"
#include "tests/unit/mmm_config/a_description.h"
#include "tests/unit/mmm_config/a_survey.h"
#include "tests/unit/mmm_config/fake_host.h"

#include <gmock/gmock.h>

namespace mmm::config_tool {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::StartsWith;

constexpr const char* settings_path = "/etc/mysql/mariadb.conf.d/zz-mmm.cnf";

class Preparing : public testing::Test {
protected:
    Preparing()
    {
        host.host_name = "m2.example.org";
        host.files = {
            {"/lib/systemd/system/mariadb.service", ""},
            {"/lib/systemd/system/mysql.service", ""},
            {"/lib/systemd/system/mariadb.socket", ""},
            {"/etc/systemd/system/multi-user.target.wants/mariadb.service", ""},
            {"/etc/systemd/system/sockets.target.wants/mariadb.socket", ""},
            {"/etc/corosync/corosync.conf", "totem {\n\tcluster_name: debian\n}\n"}};
        host.folders = {"/etc/mysql/mariadb.conf.d"};
        host.answers = {
            {"address show",
             std::string(
                 "1: lo inet 127.0.0.1/8 scope host lo\n"
                 "2: eth0 inet 192.168.0.66/24 brd 192.168.0.255 scope global eth0\n")},
            {"< survey", answers_of_new_server()},
            {"VERSION()", std::string("1 10.11.6-MariaDB-0+deb12u1-log\n")},
            {"< SHOW GLOBAL VARIABLES", std::string("have_ssl\tDISABLED\n")},
            {"FROM mysql.user", std::string("'root'@'localhost'\n")},
            {"sql mmm_agent", Error{Errc::tool_failed, "access denied"}}};
    }

    Outcome prepare(const HostWish& wish = {})
    {
        return prepare_host(wanted_three(), wish, host, preflight, [&](const auto& text) {
            asked = text;
            return answer;
        });
    }

    FakeHost host;
    FakePreflight preflight;
    std::string asked;
    bool answer = true;
};

TEST_F(Preparing, DoesWhatItSaidAndThenLooks)
{
    const auto outcome = prepare();

    EXPECT_EQ(outcome.exit_status, exit_done);
    EXPECT_THAT(outcome.messages, IsEmpty());
    EXPECT_THAT(asked, StartsWith("M2 (mariadb-10.11):\n  create the missing accounts"));
    EXPECT_EQ(preflight.asked_as, "M2");
    EXPECT_THAT(outcome.text, HasSubstr("M2 is ready; when M1 and slave1 are ready too"));
    EXPECT_THAT(host.files[settings_path], HasSubstr("server_id = 2"));
    EXPECT_TRUE(host.secrets.contains("/etc/mmm-ha/credentials.cnf"));
    EXPECT_THAT(host.commands(), Contains("systemctl restart mariadb"));
    EXPECT_THAT(host.commands(), Contains("systemctl disable --now mariadb.socket"));
    EXPECT_THAT(host.commands(), Contains("systemctl disable mariadb.service"));
    EXPECT_THAT(host.commands(), Contains("pcs cluster destroy"));
    EXPECT_EQ(host.input_of("hacluster:"), "hacluster:secret-c\n");
    EXPECT_THAT(host.commands(), Not(Contains(HasSubstr("secret"))));
    EXPECT_THAT(asked, Not(HasSubstr("secret")));
}

TEST_F(Preparing, LeavesAServerInUseToSystemdUnlessItIsAMembers)
{
    host.answers.insert(
        host.answers.begin(),
        {"< survey", answers_of_new_server() + answer_text("tables", "name", {"shop.orders"})});

    EXPECT_THAT(prepare().text, HasSubstr("M2 is ready"));
    EXPECT_THAT(host.files[settings_path], Not(HasSubstr("\nread_only")));
    EXPECT_THAT(host.commands(), Not(Contains(testing::ContainsRegex("systemctl (mask|disable)"))));
    EXPECT_THAT(host.input_of("SET GLOBAL read_only"), StartsWith("SET GLOBAL read_only = 0;"));

    host.files[settings_path] = "[mysqld]\nread_only = 1\n";
    EXPECT_EQ(prepare().exit_status, exit_done);
    EXPECT_THAT(host.files[settings_path], HasSubstr("\nread_only = 1"));
}

TEST_F(Preparing, KnowsAVersionWithWordsOfTheDistribution)
{
    host.answers.insert(
        host.answers.begin(),
        {"' ', VERSION()", std::string("1 11.8.9-MariaDB-0+deb13u1 from Debian\n")});

    EXPECT_EQ(prepare().exit_status, exit_done);
    EXPECT_THAT(asked, StartsWith("M2 (mariadb-11.8):"));
}

TEST_F(Preparing, ChangesNothingWithoutAYes)
{
    answer = false;
    const auto files = host.files;

    EXPECT_EQ(prepare().exit_status, exit_failed);
    EXPECT_THAT(prepare({.dry_run = true}).text, HasSubstr("restart mariadb"));
    EXPECT_EQ(host.files, files);
    EXPECT_THAT(host.commands(), Not(Contains("systemctl restart mariadb")));
}

TEST_F(Preparing, TellsEachFaultOfThePreflight)
{
    preflight.findings = {{"M2: server_id is 0"}, {"M2: bind_address"}};

    const auto outcome = prepare({.yes = true});

    EXPECT_EQ(outcome.exit_status, exit_failed);
    EXPECT_THAT(outcome.messages, ElementsAre("M2: server_id is 0", "warning: M2: bind_address"));
    EXPECT_THAT(outcome.text, Not(HasSubstr("is ready")));
}

TEST_F(Preparing, TakesAChangeOfPasswordsBackThatFailsHalfWay)
{
    host.files[passwords_path({})] =
        "[mmm_agent]\npassword = old-a\n[mmm_replication]\npassword = old-r\n";
    const auto files = host.files;
    host.answers.insert(
        host.answers.begin(),
        {"FROM mysql.user",
         std::string(
             "'mmm_agent'@'localhost'\n'mmm_agent'@'192.168.0.65'\n'mmm_replication'@'192."
             "168.0.65'\n")});
    host.answers.insert(
        host.answers.begin(),
        {"'mmm_replication'@'192.168.0.65' IDENTIFIED BY 'secret-r'",
         Error{Errc::tool_failed, "it was used before"}});

    EXPECT_THAT(
        prepare().messages,
        ElementsAre(HasSubstr("it was used before; the old passwords are still valid")));
    EXPECT_THAT(
        host.ran.back().second,
        HasSubstr("ALTER USER 'mmm_agent'@'localhost' IDENTIFIED BY 'old-a'"));
    EXPECT_EQ(host.files, files);
}

TEST_F(Preparing, KnowsAHostOnlyByItsName)
{
    host.host_name = "db7";

    const auto outcome = prepare();

    EXPECT_EQ(outcome.exit_status, exit_failed);
    EXPECT_THAT(
        outcome.messages,
        ElementsAre(StartsWith(
            "this host calls itself \"db7\", but the configuration file has the hosts "
            "M1, M2, slave1")));
}

TEST_F(Preparing, KnowsAHostThatHasNotItsAddress)
{
    host.answers.front().second = std::string("2: eth0 inet 192.168.0.99/24 scope global eth0\n");

    const auto outcome = prepare({.yes = true});

    EXPECT_THAT(
        outcome.messages,
        ElementsAre(
            "the configuration file gives M2 the address 192.168.0.66, which this host "
            "does not have (it "
            "has 192.168.0.99); correct its \"ip\" in the file of every host"));
    EXPECT_EQ(host.commands().size(), 1U);
}

TEST_F(Preparing, NamesTheStepThatFailed)
{
    host.answers.insert(
        host.answers.begin(), {"systemctl restart", Error{Errc::tool_failed, "it did not start"}});

    EXPECT_THAT(
        prepare().messages,
        ElementsAre("could not restart mariadb to activate the settings: it did not start"));
}

TEST_F(Preparing, MasksTheUnitOnlyWhenThePreflightHasPassed)
{
    preflight.findings.faults = {"M2: server_id is 0"};
    EXPECT_EQ(prepare().exit_status, exit_failed);
    EXPECT_THAT(host.commands(), Not(Contains("systemctl mask mariadb")));

    preflight.findings = {};
    EXPECT_EQ(prepare().exit_status, exit_done);
    EXPECT_THAT(host.commands(), Contains("systemctl mask mariadb"));
}

TEST_F(Preparing, IsNotReadyWithoutPcsd)
{
    host.answers.emplace_back("pcsd", Error{Errc::tool_failed, "no such unit"});

    EXPECT_THAT(
        prepare().messages,
        ElementsAre("could not start pcsd, now and at each boot: no such unit"));
}

TEST_F(Preparing, NamesTheLineForADataDirectoryElsewhere)
{
    host.answers.insert(
        host.answers.begin(), {"< SHOW GLOBAL VARIABLES", std::string("datadir\t/srv/db/\n")});
    host.answers.emplace_back("-ef", Error{Errc::tool_failed, ""});

    EXPECT_THAT(prepare().messages, ElementsAre(HasSubstr("write \"mysql_datadir /srv/db\" into")));
}

TEST_F(Preparing, IncludesItsSettingsWhereNoFolderIsIncluded)
{
    auto& options = host.files["/etc/mysql/my.cnf"];
    options = "!includedir /etc/mysql/mariadb.conf.d/\r\n";
    EXPECT_THAT(prepare({.dry_run = true}).text, Not(HasSubstr("include ")));

    options = "[mysqld]\n#!includedir /etc/mysql/mariadb.conf.d\n";
    EXPECT_EQ(prepare().exit_status, exit_done);
    EXPECT_EQ(host.input_of("!include"), cat("\n!include ", settings_path, "\n"));
}

TEST_F(Preparing, NamesThePortsThatFirewalldKeepsClosed)
{
    host.files["/usr/bin/firewall-cmd"] = "";
    host.answers.emplace_back("--query-port", Error{Errc::tool_failed, "no"});

    EXPECT_THAT(
        prepare().messages,
        ElementsAre(HasSubstr(
            "them: firewall-cmd --permanent --add-port=9989/tcp && firewall-cmd --reload")));
}

TEST(ThePlacesOfAServer, AreNamedWhereTheyAreNotDebians)
{
    FakeHost host;
    host.files = {{"/etc/mysql/my.cnf", ""}, {"/usr/sbin/mysqld", ""}};
    host.answers = {
        {"--print-defaults",
         std::string(
             "mysqld would have been started with the following "
             "arguments:\n--pid-file=/var/run/mysqld/mysqld.pid --datadir=/var/lib/mysql/ \n")}};
    EXPECT_EQ(lines_for_places(host), "");

    host.files = {{"/etc/my.cnf", ""}, {"/usr/libexec/mysqld", ""}};
    host.answers.front().second =
        std::string("--datadir=/a --pid_file=/run/m.pid --datadir=/srv/db \n");
    auto wish = three_hosts();
    wish.places = lines_for_places(host);
    const auto wanted = wanted_by(description_text(wish, {"a", "r", "c"}));
    EXPECT_THAT(
        wanted.description.resources.front().parameters,
        testing::IsSupersetOf(
            model::OrderedPairs{
                {"config", "/etc/my.cnf"},
                {"binary", "/usr/libexec/mysqld"},
                {"datadir", "/srv/db"},
                {"socket", "/var/lib/mysql/mysql.sock"},
                {"pid", "/run/m.pid"}}));
    EXPECT_EQ(lines_for_places(host, wanted.config), "");
}

} // namespace
} // namespace mmm::config_tool
