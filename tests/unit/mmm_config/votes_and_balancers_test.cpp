// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/tools/model/configuration/cluster_commands.h"
#include "lib/tools/model/configuration/cluster_difference.h"
#include "lib/tools/model/mmm_files/haproxy_text.h"
#include "lib/tools/setup/machine_look.h"
#include "mmm-compat/mmm_config/config_command_line.h"
#include "mmm-compat/mmm_config/fencing_devices.h"
#include "mmm-compat/mmm_config/make_cluster.h"
#include "mmm-compat/mmm_config/prepare_third_vote.h"
#include "mmm-compat/mmm_config/time_out_look.h"
#include "tests/unit/mmm_config/a_description.h"
#include "tests/unit/mmm_config/fake_host.h"

#include <gmock/gmock.h>

namespace mmm::config_tool {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

/// What "mmm_config new" makes of two masters and these options.
Wanted described(const std::string& options)
{
    const auto command =
        parse_command_line(split(cat("new --masters M1=10.0.0.1,M2=10.0.0.2 ", options)), "1");
    EXPECT_TRUE(command) << (command ? "" : command.error().message);
    return wanted_by(
        description_text(std::get<CreateDescription>(*command).cluster, {"a", "r", "secret"}));
}

std::vector<std::string> commands_for(const std::string& options, const ClusterSetup& setup)
{
    std::vector<std::string> lines;
    for (const auto& command : cluster_commands(described(options).config, setup)) {
        lines.push_back(join(command.argv, " "));
    }
    return lines;
}

TEST(ADescriptionWithoutAddresses, HasTheDatabaseAlone)
{
    const auto wanted = described("");

    EXPECT_THAT(wanted.errors, IsEmpty());
    ASSERT_EQ(wanted.description.resources.size(), 1U);
    EXPECT_THAT(model::pcs_commands(wanted.description), Not(HasSubstr(" writer ")));
}

TEST(ADescriptionWithoutAddresses, IsNotMadeOfAnEmptyWord)
{
    for (const auto* word : {"", " ", "10.0.0.9\nvoter x=10.0.0.8"}) {
        EXPECT_FALSE(
            parse_command_line({"new", "--masters", "M1=10.0.0.1", "--writer", word}, "1"));
    }
}

TEST(Haproxy, WritesToMastersAndReadsFromAll)
{
    const auto config = described("--slaves db3.example.org=fd00::3").config;

    const auto text = model::haproxy_text(config, {.writer = 5000, .health = 9200});

    const auto readers = text.find("listen mmm-readers");
    EXPECT_THAT(text.substr(0, readers), HasSubstr("bind [::]:5000 v4v6\n"));
    EXPECT_THAT(text.substr(0, readers), HasSubstr("server M2 10.0.0.2:3306\n"));
    EXPECT_THAT(text.substr(0, readers), Not(HasSubstr("db3")));
    EXPECT_THAT(text.substr(readers), HasSubstr("server db3.example.org [fd00::3]:3306\n"));
    EXPECT_THAT(text.substr(readers), HasSubstr("check port 9200 "));
    EXPECT_THAT(text, Not(HasSubstr("secret")));
}

TEST(Haproxy, TakesOnlyAddressesAndPorts)
{
    for (const auto* words :
         {"--bind lb",
          "--bind 10.0.0.9:3306",
          "--writer-port 0",
          "--health-port 65536",
          "--writer-port 3307"}) {
        EXPECT_FALSE(parse_command_line(split(cat("haproxy ", words)), "1")) << words;
    }
}

TEST(AVoter, IsANodeWithoutADatabase)
{
    const auto wanted = described("--voter v=10.0.0.9");

    EXPECT_THAT(model::pcs_commands(wanted.description), HasSubstr("voters=v"));
    EXPECT_THAT(model::crmsh_commands(wanted.description), HasSubstr("mysql-clone -inf: v"));
    EXPECT_THAT(missing_devices(wanted.config, {}), Contains(HasSubstr("pcmk_host_list=v")));
    EXPECT_THAT(
        commands_for("--voter v=10.0.0.9", {}),
        Contains("pcs cluster setup mmm M1 addr=10.0.0.1 M2 addr=10.0.0.2 v addr=10.0.0.9"));
}

TEST(AQuorumDevice, ComesBeforeSbdAndBothBeforeTheStart)
{
    const std::string options = "--quorum-device q=10.0.0.9 --watchdog /dev/watchdog0";
    const std::vector<std::string> both{
        "pcs host auth -u hacluster 10.0.0.9",
        "pcs quorum device add timeout=3000 sync_timeout=10000 model net host=10.0.0.9 "
        "algorithm=ffsplit",
        "pcs stonith sbd enable watchdog=/dev/watchdog0 SBD_WATCHDOG_TIMEOUT=15 "
        "--no-watchdog-validation"};

    EXPECT_THAT(
        commands_for(options, {}),
        ElementsAre(
            HasSubstr("host auth"),
            "pcs cluster setup mmm M1 addr=10.0.0.1 M2 addr=10.0.0.2",
            both[0],
            both[1],
            both[2],
            HasSubstr("cluster enable"),
            HasSubstr("cluster start")));
    EXPECT_EQ(commands_for(options, {true, true, false, false}), both);
    EXPECT_THAT(commands_for(options, {true, true, true, true}), IsEmpty());
}

TEST(AQuorumDevice, GetsCertificatesWhereItsPackageMadeNone)
{
    const auto config = described("--quorum-device q=10.0.0.9").config;
    FakeHost host;
    host.host_name = "Q.example.org";
    host.answers = {
        {"address show", std::string("2: eth0 inet 10.0.0.9/24\n")},
        {"is-enabled", Error{Errc::tool_failed, "disabled"}}};
    const auto prepare = [&] { return prepare_third_vote(config, {.yes = true}, host, {}); };

    ASSERT_TRUE(is_third_vote(config, host));
    EXPECT_THAT(prepare().messages, ElementsAre(HasSubstr("install corosync-qnetd")));

    host.files["/usr/bin/corosync-qnetd"] = "";
    EXPECT_THAT(prepare().text, HasSubstr("q is ready"));
    EXPECT_THAT(
        host.commands(),
        testing::IsSupersetOf(
            {"pcs qdevice setup model net", "systemctl enable --now corosync-qnetd", "chpasswd"}));
}

TEST(VotesAndWatchdogs, ThatCannotWorkAreRefused)
{
    for (const auto& [options, fault] : std::vector<std::pair<std::string, std::string>>{
             {"--voter v=example.org", "is not a name with an IP address"},
             {"--voter=--force=10.0.0.9", "is not a name with an IP address"},
             {"--voter m1=10.0.0.9", "is in use"},
             {"--writer 10.0.0.9 --quorum-device q=10.0.0.9", "is in use"},
             {"--slaves s=10.0.0.3 --voter v=10.0.0.9", "needs no third vote"},
             {"--watchdog /dev/watchdog", "needs three votes"},
             {"--voter v=10.0.0.9 --watchdog yes", "not the path of a device"},
             {"--voter v=10.0.0.9 --watchdog /dev/w --watchdog-timeout 1", "from 5 to 600"},
             {"--quorum-device q=10.0.0.9 --watchdog /dev/w --watchdog-timeout 10",
              "longer than the 10 s"}}) {
        EXPECT_THAT(described(options).errors, ElementsAre(HasSubstr(fault))) << options;
    }
}

TEST(TheLease, IsComparedWithTheToken)
{
    auto current = described("").description;
    FakeHost host;
    EXPECT_THAT(
        lease_warnings(current, host),
        ElementsAre(HasSubstr("could not read Corosync's token timeout")));

    host.answers = {{"totem.token", std::string("runtime.config.totem.token (u32) = 30000\n")}};
    EXPECT_THAT(lease_warnings(current, host), ElementsAre(HasSubstr("update mysql lease=65")));
    for (const auto* lease : {"65", "0"}) {
        model::set_pair(current.resources.front().parameters, "lease", lease);
        EXPECT_THAT(lease_warnings(current, host), IsEmpty());
    }
}

class AWatchdog : public testing::Test {
protected:
    [[nodiscard]] std::vector<std::string> obstacles()
    {
        return watchdog_obstacles(wanted.config, current, host);
    }

    Wanted wanted = described("--slaves s=10.0.0.3 --watchdog /dev/watchdog");
    model::ClusterDescription current{{{"have-watchdog", "true"}}, {}, {}};
    FakeHost host;
};

std::vector<std::string>
fencing_steps(const Wanted& wanted, const model::ClusterDescription& current)
{
    HostChange change;
    plan_fencing(wanted.config, current, false, change);
    std::erase_if(
        change.lines, [](const std::string& line) { return line.starts_with("+ setting"); });
    return change.lines;
}

TEST_F(AWatchdog, StandsBehindTheLeaseAndTheDevicesAlsoInLevelsOfAnEarlierVersion)
{
    current.resources = {{"ipmi", "stonith:fence_ipmilan", {{"pcmk_host_list", "M1 M2"}}}};
    current.fencing_levels = {
        {.index = 1, .devices = {"ipmi"}, .node = "M1", .id = "mmm-level-M1-1"},
        {.index = 2, .devices = {"watchdog"}, .node = "M1", .id = "mmm-level-M1-2"},
        {.index = 1, .devices = {"ipmi"}, .node = "M2", .id = "of-the-site"}};
    EXPECT_THAT(
        fencing_steps(wanted, current),
        ElementsAre(
            HasSubstr("+ fencing device mmm-lease"),
            "+ fencing levels of M1: mmm-lease, then ipmi, then watchdog",
            "+ fencing levels of s: mmm-lease, then watchdog"));
}

TEST_F(AWatchdog, StandsBehindADeviceThatComesAsTheLeaseGoes)
{
    const auto command = parse_command_line(
        split("new --masters M1=10.0.0.1,M2=10.0.0.2 --slaves s=10.0.0.3 --watchdog /dev/watchdog"),
        "1");
    wanted = wanted_by(
        cat("fence_by_lease no\n",
            description_text(std::get<CreateDescription>(*command).cluster, {"a", "r", "secret"})));
    current.resources = {
        {"ipmi", "stonith:fence_ipmilan", {{"pcmk_host_list", "M1"}}},
        {"mmm-lease", "stonith:fence_mmm_lease"}};
    current.fencing_levels = {
        {.index = 1, .devices = {"mmm-lease"}, .node = "M1", .id = "mmm-level-M1-1"},
        {.index = 2, .devices = {"watchdog"}, .node = "M1", .id = "mmm-level-M1-2"}};
    EXPECT_THAT(
        fencing_steps(wanted, current),
        ElementsAre("- fencing device mmm-lease", "+ fencing levels of M1: ipmi, then watchdog"));
}

TEST(TheLease, IsAddedToPowerDevicesOnlyOnRequestAndNeverWithoutAThirdNode)
{
    const auto with_line = [](const std::string& line) {
        const auto command = parse_command_line(
            split("new --masters M1=10.0.0.1,M2=10.0.0.2 --slaves s=10.0.0.3"), "1");
        return wanted_by(cat(
            line,
            "\n",
            description_text(std::get<CreateDescription>(*command).cluster, {"a", "r", "secret"})));
    };
    model::ClusterDescription current;
    EXPECT_THAT(fencing_steps(described("--quorum-device q=10.0.0.9"), current), IsEmpty());
    EXPECT_THAT(
        fencing_steps(described("--voter v=10.0.0.9 --durability available"), current), IsEmpty());
    current.resources = {{"ipmi", "stonith:fence_ipmilan"}};
    EXPECT_THAT(fencing_steps(with_line(""), current), IsEmpty());
    EXPECT_THAT(
        fencing_steps(with_line("fence_by_lease yes"), current),
        Contains("+ fencing levels of s: mmm-lease, then ipmi"));
    current.resources.push_back({"mmm-lease", "stonith:fence_mmm_lease"});
    EXPECT_FALSE(wants_lease_fencing(described("").config, current, false)) << "a slave is removed";
    EXPECT_THAT(
        fencing_steps(with_line("fence_by_lease no"), current),
        ElementsAre("- fencing device mmm-lease"));
}

TEST_F(AWatchdog, NeedsSbdAndItsDevice)
{
    EXPECT_THAT(
        check_cluster_programs(wanted.config, host).error().message, HasSubstr("install sbd"));
    host.files["/usr/sbin/sbd"] = "";
    EXPECT_THAT(
        check_cluster_programs(wanted.config, host).error().message, HasSubstr("no /dev/watchdog"));
    host.add_watchdog("/dev/watchdog");
    EXPECT_TRUE(check_cluster_programs(wanted.config, host));
    EXPECT_THAT(host.commands(), ElementsAre(testing::StartsWith("stat ")));
}

TEST_F(AWatchdog, IsNoOtherFileOrDevice)
{
    host.add_watchdog("/dev/watchdog");
    host.files["/sys/dev/char/1:3/uevent"] = "MAJOR=1\nMINOR=3\nDEVNAME=null\n";
    for (const std::string found :
         {"-rw------- 0x0 0x0",
          "brw------- 0xa 0x82",
          "crw-rw-rw- 0x1 0x3",
          "crw------- 0xf7 0x0",
          ""}) {
        host.answers = {{"stat", found}};
        const auto checked = check_cluster_programs(wanted.config, host);
        EXPECT_THAT(checked ? "" : checked.error().message, HasSubstr("is not a watchdog"))
            << found;
    }
}

TEST_F(AWatchdog, IsNotWaitedForWhileSbdDoesNotRun)
{
    current.properties.clear();

    EXPECT_THAT(obstacles(), ElementsAre(HasSubstr("sbd does not run")));
}

TEST_F(AWatchdog, IsComparedWithWhatSbdAndCorosyncHave)
{
    EXPECT_THAT(obstacles(), ElementsAre(HasSubstr("time-out of sbd is unknown")));
    host.files["/etc/sysconfig/sbd"] = "#SBD_WATCHDOG_TIMEOUT=60\n";
    EXPECT_THAT(obstacles(), IsEmpty());
    host.files["/etc/sysconfig/sbd"] += "SBD_WATCHDOG_TIMEOUT=\"20\"\n";
    EXPECT_THAT(
        obstacles(), ElementsAre(HasSubstr("after 10 s, but sbd resets it only after 20 s")));

    host.files["/etc/sysconfig/sbd"] = "SBD_WATCHDOG_TIMEOUT=5\n";
    host.answers = {{"cmapctl", std::string("quorum.device.model (str) = net\n")}};
    EXPECT_THAT(obstacles(), ElementsAre(HasSubstr("wait 30 s for the quorum device")));
    host.answers = {
        {"cmapctl",
         std::string(
             "quorum.device.model (str) = net\nquorum.device.sync_timeout (u32) = 4000\n")}};
    EXPECT_THAT(obstacles(), IsEmpty());
}

TEST_F(AWatchdog, ThatIsSlowGetsMoreTimeThanPacemakersDefault)
{
    const auto slow =
        described("--slaves s=10.0.0.3 --watchdog /dev/watchdog --watchdog-timeout 29");

    EXPECT_EQ(properties_of(slow.description)["stonith-timeout"], "118");
    EXPECT_FALSE(properties_of(wanted.description).contains("stonith-timeout"));
}

TEST_F(AWatchdog, IsWaitedForUnderTheNameThatTheClusterHas)
{
    const auto changes = [&] { return model::compare(current, wanted.description, {}).lines; };
    EXPECT_THAT(changes(), Contains("+ property stonith-watchdog-timeout=10"));
    EXPECT_FALSE(has_fencing(current));

    current.properties.emplace_back("fencing-watchdog-timeout", "8");
    EXPECT_THAT(changes(), Contains("~ property fencing-watchdog-timeout: 8 -> 10"));
    EXPECT_THAT(changes(), Not(Contains(HasSubstr("stonith-watchdog-timeout"))));
    EXPECT_TRUE(has_fencing(current));
}

} // namespace
} // namespace mmm::config_tool
