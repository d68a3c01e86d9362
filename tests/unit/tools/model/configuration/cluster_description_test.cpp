// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later

#include "lib/tools/model/configuration/cluster_commands.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

TEST(Quotes, AreThoseOfAShell)
{
    ClusterDescription description;
    description.resources.push_back(
        {.id = "a",
         .agent = "ocf:mmm:mysql",
         .parameters = {
             {"plain", "/run/x-1_2.3"},
             {"blank", "M1 M2"},
             {"semicolon", "a:1;b:2"},
             {"single", "it's $HOME"},
             {"empty", ""}}});

    EXPECT_EQ(
        pcs_commands(description),
        "pcs resource create a ocf:mmm:mysql plain=/run/x-1_2.3 blank=\"M1 M2\" "
        "semicolon=\"a:1;b:2\" single='it'\\''s $HOME' empty=\"\"\n");
}

TEST(CommandsOfPcs, FollowItsVersion)
{
    ClusterDescription description;
    description.resources.push_back(
        {.id = "r",
         .agent = "ocf:mmm:vip",
         .clone = "r-clone",
         .clone_meta = {{"promotable", "true"}, {"notify", "true"}}});
    description.constraints.emplace_back(
        ColocationSpec{
            .id = "a",
            .resource = "w",
            .with = "r-clone",
            .with_role = "Promoted",
            .score = "100"});
    description.constraints.emplace_back(
        LocationSpec{
            .id = "b", .resource = "r", .score = "5", .expressions = {{"state", "eq", "ONLINE"}}});
    description.constraints.emplace_back(
        LocationSpec{.id = "c", .resource = "r", .score = "-INFINITY", .node = "n"});
    description.constraints.emplace_back(
        LocationSpec{
            .id = "d", .resource = "r", .score = "5", .expressions = {{"#uname", "eq", "M1"}}});

    EXPECT_EQ(
        pcs_commands(description, pcs_forms("0.11.5\n")),
        "pcs resource create r ocf:mmm:vip promotable notify=true\n"
        "pcs constraint colocation add w with promoted r-clone 100\n"
        "pcs constraint location r rule score=5 state eq ONLINE\n"
        "pcs constraint location add c r n -- -INFINITY\n"
        "pcs constraint location r rule score=5 \"#uname\" eq M1\n");
    for (const auto* version : {"0.12.0.2\n", "0.13", "1.0"}) {
        EXPECT_EQ(
            pcs_commands(description, pcs_forms(version)),
            "pcs resource create r ocf:mmm:vip promotable meta notify=true --future\n"
            "pcs constraint colocation add w with promoted r-clone score=100\n"
            "pcs constraint location r rule score=5 \"state eq ONLINE\"\n"
            "pcs constraint location add c r n score=-INFINITY\n"
            "pcs constraint location r rule score=5 \"#uname eq M1\"\n")
            << version;
    }
    EXPECT_EQ(pcs_forms(""), PcsForms::of_0_11);
}

TEST(Elements, HaveTheirSpecialCharactersEscaped)
{
    const auto element = cib_element(
        ResourceSpec{.id = "a", .agent = "ocf:mmm:vip", .parameters = {{"p", "<\"&>"}}});

    EXPECT_NE(element.find("value=\"&lt;&quot;&amp;&gt;\""), std::string::npos) << element;
}

TEST(AConstraint, IsDescribedByWhatItMeans)
{
    const LocationSpec one{
        .id = "x",
        .resource = "r",
        .score = "-INFINITY",
        .all = false,
        .expressions = {{"a", "eq", "1"}, {"b", "not_defined"}}};
    auto other = one;
    other.id = "y";
    std::swap(other.expressions[0], other.expressions[1]);

    EXPECT_EQ(describe(ConstraintSpec(one)), describe(ConstraintSpec(other)));
    other.all = true;
    EXPECT_NE(describe(ConstraintSpec(one)), describe(ConstraintSpec(other)));
    other = one;
    other.opaque = true;
    EXPECT_NE(describe(ConstraintSpec(one)), describe(ConstraintSpec(other)));
}

TEST(ANode, IsWrittenInEachOfTheThreeWays)
{
    ClusterDescription description;
    description.constraints.emplace_back(
        LocationSpec{.id = "mmm-hosts-r-a", .resource = "r", .score = "-INFINITY", .node = "a"});

    EXPECT_EQ(
        pcs_commands(description), "pcs constraint location add mmm-hosts-r-a r a -- -INFINITY\n");
    EXPECT_EQ(crmsh_commands(description), "location mmm-hosts-r-a r -inf: a\n");
    EXPECT_EQ(
        cib_element(description.constraints.front()),
        "<rsc_location id=\"mmm-hosts-r-a\" rsc=\"r\" node=\"a\" score=\"-INFINITY\"/>\n");
}

} // namespace
} // namespace mmm::model
