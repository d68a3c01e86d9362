// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/cluster/cib_description.h"
#include "lib/tools/adapters/temporary_resources.h"

#include <gmock/gmock.h>

#include <algorithm>

namespace mmm::cluster {
namespace {

constexpr std::string_view before = R"(<cib><configuration><crm_config/><nodes/>
  <resources><primitive id="writer" class="ocf" provider="mmm" type="vip"/></resources>
  <constraints><rsc_location id="l" rsc="writer" node="M1" score="100"/></constraints>
</configuration></cib>)";

TemporaryResource on(std::vector<std::string> nodes)
{
    return {
        .id = "mmm-clone-slave1-to",
        .agent = "transfer",
        .parameters = {{"to", "slave1"}, {"masters", "\"M1\" & M2"}},
        .nodes = std::move(nodes)};
}

TEST(ATemporaryResource, RunsOnItsNodeAndNowhereElse)
{
    const auto with = add_temporary(before, {on({"slave1"})});
    ASSERT_TRUE(with) << with.error().message;
    const auto read = parse_cib(*with);
    ASSERT_TRUE(read) << read.error().message;
    ASSERT_EQ(read->resources.size(), 2U);
    EXPECT_EQ(read->resources[1].agent, "ocf:mmm:transfer");
    EXPECT_EQ(read->resources[1].parameters.find("masters")->second, "\"M1\" & M2");
    ASSERT_EQ(read->locations.size(), 2U);
    EXPECT_EQ(read->locations[1].node, "slave1");
    EXPECT_THAT(*with, testing::HasSubstr("resource-discovery=\"exclusive\""));
}

TEST(ATemporaryResource, OfSeveralNodesIsAClone)
{
    const auto with = add_temporary(before, {on({"M1", "slave1"})});
    ASSERT_TRUE(with);
    const auto read = parse_cib(*with);
    ASSERT_TRUE(read);
    EXPECT_EQ(read->resources[1].clone, "mmm-clone-slave1-to");
    EXPECT_EQ(read->locations.size(), 3U);
}

TEST(ATemporaryResource, GoesWithoutATrace)
{
    const auto with = add_temporary(before, {on({"M1", "slave1"})});
    ASSERT_TRUE(with);
    const auto twice = add_temporary(*with, {on({"slave1"})});
    ASSERT_TRUE(twice);
    const auto without = remove_temporary(*twice, {"mmm-clone-slave1-to", "mmm-clone-slave1-from"});
    ASSERT_TRUE(without);
    const auto read = parse_cib(*without);
    ASSERT_TRUE(read);
    EXPECT_EQ(read->resources.size(), 1U);
    EXPECT_EQ(read->locations.size(), 1U);
    EXPECT_EQ(without->find("mmm-clone"), std::string::npos);
}

TEST(ATemporaryResource, ComesInThePlaceOfAnotherOne)
{
    const auto look = add_temporary(before, {on({"M1", "slave1"})});
    ASSERT_TRUE(look);
    auto next = on({"slave1"});
    next.id = "mmm-clone-slave1-next";
    const auto with = add_temporary(*look, {next}, {"mmm-clone-slave1-to"});
    ASSERT_TRUE(with);
    const auto read = parse_cib(*with);
    ASSERT_TRUE(read);
    ASSERT_EQ(read->resources.size(), 2U);
    EXPECT_EQ(read->resources[1].id, "mmm-clone-slave1-next");
    EXPECT_EQ(read->locations.size(), 2U);
}

TEST(ATemporaryResource, IsNotPutIntoWhatIsNoCib)
{
    EXPECT_FALSE(add_temporary("<cib/>", {on({"M1"})}));
    EXPECT_FALSE(remove_temporary("no XML", {"x"}));
}

} // namespace
} // namespace mmm::cluster
