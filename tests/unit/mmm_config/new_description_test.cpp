// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/create_description.h"
#include "mmm-compat/mmm_config/new_description.h"
#include "tests/unit/mmm_config/a_config_directory.h"
#include "tests/unit/mmm_config/a_description.h"
#include "tests/unit/mmm_config/fake_host.h"

#include <gmock/gmock.h>

namespace mmm::config_tool {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::Pair;
using testing::StartsWith;

TEST(ADescription, IsACluster)
{
    const auto wanted = wanted_three();

    EXPECT_THAT(wanted.errors, IsEmpty());
    EXPECT_THAT(wanted.warnings, IsEmpty());
    ASSERT_FALSE(wanted.description.resources.empty());
    EXPECT_THAT(
        wanted.description.resources.front().parameters,
        ElementsAre(
            Pair("masters", "M1 M2"),
            Pair("host_map", "M1:192.168.0.65;M2:192.168.0.66;slave1:192.168.0.67"),
            Pair("durability", "lossless")));
}

TEST(ADescription, OfTwoHostsLetsWritesGoOnAlone)
{
    auto two = three_hosts();
    two.slaves.clear();

    EXPECT_EQ(suitable_durability(two, 2).durability, model::Durability::lossless);
    EXPECT_TRUE(suitable_durability(two, 2).continues_alone);
    EXPECT_EQ(suitable_durability(three_hosts(), 3).durability, model::Durability::lossless);
    EXPECT_FALSE(suitable_durability(three_hosts(), 3).continues_alone);
}

TEST(ADescription, OfTwoHostsAndAThirdVoteIsLosslessAndContinues)
{
    auto two = three_hosts();
    two.slaves.clear();
    two.quorum_device = NamedHost{"arbiter", "192.168.0.60"};

    const auto top = wanted_by(description_text(two, {"a", "r", "c"})).config.top;
    EXPECT_EQ(top.text("durability"), "lossless");
    EXPECT_EQ(top.text("without_replica"), "continue");
    two.is_without_gtid = true;
    EXPECT_FALSE(suitable_durability(two, 2).continues_alone);
}

TEST(AHostWithItsAddress, HasASignBetween)
{
    EXPECT_EQ(*parse_named_host(" M1 = 192.168.0.65 "), (NamedHost{"M1", "192.168.0.65"}));
    for (const auto* wrong : {"M1", "M1=", "=192.168.0.65", ""}) {
        const auto host = parse_named_host(wrong);
        ASSERT_FALSE(host) << wrong;
        EXPECT_THAT(host.error().message, HasSubstr("write it like M1=192.168.0.65"));
    }
}

TEST(TheNameAfterAMaster, IsValidForCorosync)
{
    EXPECT_EQ(cluster_name_after("M1"), "mmm-M1");
    EXPECT_EQ(cluster_name_after("db_1.example.com"), "mmm-db_1-example-com");
    EXPECT_EQ(cluster_name_after(std::string(60, 'a')), cat("mmm-", std::string(28, 'a')));
}

class Creating : public AConfigDirectory {
protected:
    Outcome create(const NewCluster& cluster)
    {
        return create_description(
            {cluster, "/d/cluster.conf", false}, host, {}, [&](const auto& text) {
                asked = text;
                return answer;
            });
    }

    Outcome create_from_files(const std::string& name = {})
    {
        return create_description(
            {{}, "/d/cluster.conf", false, {.directory = directory(), .cluster = name}},
            host,
            {},
            {});
    }

    std::string written_name()
    {
        return wanted_by(host.files["/d/cluster.conf"]).config.top.text("cluster_name");
    }

    FakeHost host;
    std::string asked;
    bool answer = false;
};

TEST_F(Creating, WritesItForRootOnlyAndTellsWhatIsNext)
{
    const auto outcome = create(three_hosts());

    EXPECT_EQ(outcome.exit_status, exit_done);
    EXPECT_TRUE(host.secrets.contains("/d/cluster.conf"));
    EXPECT_THAT(outcome.text, HasSubstr("durability lossless: "));
    EXPECT_THAT(outcome.text, HasSubstr("scp -p /d/cluster.conf 192.168.0.66:/d/cluster.conf\n"));
    EXPECT_THAT(outcome.text, Not(HasSubstr("192.168.0.65:")));
}

TEST_F(Creating, TwoHostsWithoutGtidsNeedsAChoice)
{
    auto two = three_hosts();
    two.slaves.clear();
    two.is_without_gtid = true;
    EXPECT_THAT(create(two).messages, testing::Contains(HasSubstr("must choose")));
    two.durability = model::Durability::lossless;
    EXPECT_EQ(create(two).exit_status, exit_done);
}

TEST_F(Creating, AgainKeepsTheDurabilityThatWasSet)
{
    auto chosen = three_hosts();
    chosen.durability = model::Durability::available;
    create(chosen);
    EXPECT_THAT(create(three_hosts()).text, HasSubstr("is already up to date"));
}

TEST_F(Creating, AgainChangesNothing)
{
    create(three_hosts());
    const auto first = host.files["/d/cluster.conf"];

    EXPECT_THAT(create(three_hosts()).text, HasSubstr("is already up to date"));
    EXPECT_EQ(host.files["/d/cluster.conf"], first);
}

TEST_F(Creating, AnotherClusterAsksAndKeepsThePasswords)
{
    create(three_hosts());
    const auto first = host.files["/d/cluster.conf"];
    auto other = three_hosts();
    other.writer = "192.168.0.80";

    EXPECT_EQ(create(other).exit_status, exit_failed);
    EXPECT_EQ(host.files["/d/cluster.conf"], first);
    EXPECT_THAT(asked, HasSubstr("/d/cluster.conf.old"));
    answer = true;
    EXPECT_EQ(create(other).exit_status, exit_done);
    auto expected = first;
    expected.replace(expected.find("192.168.0.70"), 12, "192.168.0.80");
    EXPECT_EQ(host.files["/d/cluster.conf"], expected);
}

TEST_F(Creating, NamesTheClusterAfterItsFirstMaster)
{
    host.files["/etc/corosync/corosync.conf"] =
        "totem {\ncluster_name: debian\n}\nnode {\nname: M1\n}\n";

    create(three_hosts());

    EXPECT_EQ(written_name(), "mmm-M1");
}

TEST_F(Creating, AgainKeepsTheNameUnlessAnotherIsGiven)
{
    auto named = three_hosts();
    named.name = "shop";
    answer = true;
    create(three_hosts());
    create(named);

    EXPECT_THAT(create(three_hosts()).text, HasSubstr("is already up to date"));
    EXPECT_EQ(written_name(), "shop");
}

TEST_F(Creating, AddsNoNameToAnOlderFile)
{
    host.files["/d/cluster.conf"] = description_text(three_hosts(), {"a", "r", "c"});
    answer = true;

    EXPECT_EQ(create(three_hosts()).exit_status, exit_done);
    EXPECT_EQ(written_name(), "mmm");
}

TEST_F(Creating, GivesNoNameToAClusterThatExists)
{
    host.files["/etc/corosync/corosync.conf"] =
        "totem {\ncluster_name: shop\n}\nnode {\nname: M1\n}\n";

    EXPECT_EQ(create(three_hosts()).exit_status, exit_done);
    EXPECT_THAT(host.files["/d/cluster.conf"], Not(HasSubstr("cluster_name")));
}

TEST_F(Creating, NamesASecondSiteOnAHostOfTheFirst)
{
    host.files["/etc/corosync/corosync.conf"] =
        "totem {\ncluster_name: mmm\n}\nnode {\nname: A1\n}\n";

    create(three_hosts());

    EXPECT_EQ(written_name(), "mmm-M1");
}

TEST_F(Creating, OfMmmsFilesNamesTheClusterUnlessTheyDo)
{
    copy("seed-a");
    create_from_files();
    EXPECT_EQ(written_name(), "mmm-M1");

    host.files.clear();
    write("mmm_common.conf", cat("cluster_name shop\n", read("mmm_common.conf")));
    create_from_files();
    EXPECT_EQ(written_name(), "shop");
    EXPECT_THAT(host.files["/d/cluster.conf"], Not(HasSubstr("mmm-M1")));
}

TEST_F(Creating, OfMmmsFilesAddsWhatTheyCannotSay)
{
    copy("seed-a");

    const auto outcome = create_from_files();

    EXPECT_THAT(outcome.messages, IsEmpty());
    EXPECT_THAT(outcome.text, HasSubstr("durability lossless: "));
    EXPECT_THAT(outcome.text, HasSubstr("auto_set_online 10: "));
    EXPECT_THAT(outcome.text, HasSubstr("scp -p /d/cluster.conf 192.168.0.67:"));
    const auto wanted = wanted_by(host.files["/d/cluster.conf"]);
    EXPECT_THAT(wanted.errors, IsEmpty());
    EXPECT_TRUE(wanted.config.top.given("cluster_password"));
    EXPECT_EQ(wanted.config.host("M1")->text("agent_password"), "123456");
}

TEST_F(Creating, OfMmmsFilesNeedsSome)
{
    EXPECT_THAT(
        create_from_files().messages,
        ElementsAre(StartsWith(cat("there are no files of MySQL-MMM in ", directory(), "; "))));
}

TEST_F(Creating, OfMmmsFilesTellsWhatIsWrongWhereItStands)
{
    copy("seed-a");
    write(
        "mmm_common.conf",
        cat(read("mmm_common.conf"), "<role more>\nmode balanced\nhosts M9\n</role>\n"));

    EXPECT_THAT(
        create_from_files().messages,
        Contains(AllOf(HasSubstr("'M9'"), HasSubstr(cat("(in '", file("mmm_common.conf"))))));
    EXPECT_THAT(host.files, IsEmpty());
}

TEST_F(Creating, OfMmmsFilesTakesHostsNamesForAddresses)
{
    copy("seed-a");
    auto monitor = read("mmm_mon.conf");
    const auto begin = monitor.find("ping_ips");
    monitor.replace(begin, monitor.find('\n', begin) - begin, "ping_ips M1, M2");
    write("mmm_mon.conf", monitor);

    EXPECT_THAT(create_from_files().messages, IsEmpty());
}

TEST_F(Creating, OfMmmsFilesTakesThoseOfOneCluster)
{
    copy("seed-a");
    std::filesystem::rename(file("mmm_mon.conf"), file("mmm_mon_c1.conf"));

    EXPECT_EQ(create_from_files("c1").exit_status, exit_done);
    EXPECT_EQ(create_from_files("c2").exit_status, exit_failed);
}

/// An editor's byte-order mark would stand in the middle, and the end of a section may be missing.
TEST_F(Creating, OfMmmsFilesMakesOneTextOfThem)
{
    copy("seed-a");
    auto common = read("mmm_common.conf");
    common.erase(common.rfind("</role>"));
    write("mmm_common.conf", cat("\xef\xbb\xbf", common));

    create_from_files();

    const auto wanted = wanted_by(host.files["/d/cluster.conf"]);
    EXPECT_THAT(wanted.errors, IsEmpty());
    EXPECT_EQ(wanted.config.monitor.text("auto_set_online"), "10");
}

TEST_F(Creating, TellsAllThatIsWrong)
{
    auto wrong = three_hosts();
    wrong.writer = "192.168.0.65";
    wrong.readers = {"reader1"};

    const auto outcome = create(wrong);

    EXPECT_EQ(outcome.exit_status, exit_failed);
    EXPECT_THAT(outcome.messages, Contains(HasSubstr("'reader1' is not an IP address")));
    EXPECT_THAT(outcome.messages, Contains(HasSubstr("'192.168.0.65' is also in 'host->M1->ip'")));
    EXPECT_THAT(host.files, IsEmpty());
}

} // namespace
} // namespace mmm::config_tool
