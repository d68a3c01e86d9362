// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/cluster/cluster_fencing.h"
#include "lib/model/cluster/cluster_timing.h"
#include "lib/model/cluster/fence_devices.h"
#include "tests/unit/model/cluster/a_cluster.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mmm::model {

namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Key;
using namespace std::chrono_literals;

struct FencingOfHosts : ::testing::Test {
    void add(const std::string& id, const std::string& agent, const NameValues& parameters)
    {
        cluster.define(id, "", "stonith:fence_" + agent, parameters);
    }

    void add_controllers()
    {
        for (const std::string host : {"M1", "M2", "slave1"}) {
            add("power-" + host, "ipmilan", {{"ip", host}, {"pcmk_host_list", host}});
        }
    }

    [[nodiscard]] ClusterFencing seen() const { return view_fencing(cluster.view); }

    ACluster cluster;
    ClusterConfiguration& configured = cluster.view.configuration;
};

TEST_F(FencingOfHosts, OneControllerForAllHostsCouldHitTheWrongMachine)
{
    add("power", "ipmilan", {{"ip", "192.0.2.1"}});
    EXPECT_THAT(seen().misdirected, ElementsAre(Key("M1"), Key("M2"), Key("slave1")));
}

TEST_F(FencingOfHosts, SoCouldACopiedAddress)
{
    add_controllers();
    EXPECT_THAT(seen().misdirected, IsEmpty());
    configured.resources.back().parameters["ip"] = "M2";
    EXPECT_THAT(seen().misdirected, ElementsAre(Key("M2"), Key("slave1")));
}

TEST_F(FencingOfHosts, KdumpAloneFencesNobody)
{
    add("dump", "kdump", {{"pcmk_host_list", "M1 M2 slave1"}});
    EXPECT_THAT(seen().uncovered, ElementsAre("M1", "M2", "slave1"));
}

TEST_F(FencingOfHosts, ALevelWithAnotherHostsDeviceFencesNobody)
{
    add_controllers();
    configured.fencing_levels = {{1, {"power-M2"}, "M1"}, {1, {"power-M2"}, "", "^sl.*[0-9]$"}};
    EXPECT_THAT(seen().uncovered, ElementsAre("M1", "slave1"));
}

TEST_F(FencingOfHosts, MapsAreReadAsPacemakerReadsThem)
{
    add("pdu", "apc", {{"ip", "192.0.2.1"}, {"pcmk_host_map", "m1=a;M2:2,3 SLAVE1=c"}});
    EXPECT_THAT(seen().uncovered, IsEmpty());
    EXPECT_THAT(seen().misdirected, IsEmpty());
    EXPECT_THAT(seen().on_own_power, IsEmpty());
}

TEST_F(FencingOfHosts, WithoutAListTheFencersAnswerCounts)
{
    add("vms", "virsh", {});
    auto& answers = cluster.view.status.fence_targets.emplace();
    EXPECT_THAT(seen().unchecked, ElementsAre("M1", "M2", "slave1"));
    answers["vms"] = {"M1", "M2"};
    EXPECT_THAT(seen().unchecked, IsEmpty());
    EXPECT_THAT(seen().uncovered, ElementsAre("slave1"));
}

TEST_F(FencingOfHosts, AWatchdogOutlivesTheControllerUnlessTheLevelsLeaveItOut)
{
    add_controllers();
    configured.properties.insert({{"have-watchdog", "true"}, {"stonith-watchdog-timeout", "10"}});
    configured.fencing_levels = {
        {2, {"watchdog"}, "M1"}, {1, {"power-M1"}, "M1"}, {1, {"power-M2"}, "M2"}};
    EXPECT_THAT(seen().on_own_power, ElementsAre("M2"));
    EXPECT_EQ(seen().ways.at("M1"), "power-M1 or else watchdog");
}

TEST_F(FencingOfHosts, APowerDeviceNeedsItsTimeOuts)
{
    add_controllers();
    auto& device = configured.resources.back();
    EXPECT_TRUE(waits_for_ever(device));
    device.parameters["disable_timeout"] = "false";
    EXPECT_FALSE(waits_for_ever(device));
}

TEST(TimingOfACluster, AllTimesFitEachOther)
{
    for (auto silence = shortest_silence; silence <= longest_silence; ++silence) {
        const auto times = timing_for(silence);
        EXPECT_GE(5 * times.consensus, 6 * times.token);
        EXPECT_GT(times.token + times.consensus, silence);
        EXPECT_GT(times.lease - 3s, times.token + times.consensus);
        EXPECT_LE(times.lease, 60s);
        EXPECT_GT(times.watchdog, silence);
        EXPECT_GT(times.watchdog_with_device, times.device_sync);
    }
}

TEST(TimingOfACluster, OnlyALongAndRecentStallIsADoubt)
{
    EXPECT_FALSE(doubt_of_stalls({{0, 2000ms}}, 3500ms, 1000));
    EXPECT_FALSE(doubt_of_stalls({{0, 2700ms}}, 3500ms, 86400000));
    EXPECT_THAT(
        doubt_of_stalls({{0, 2700ms}, {5, 900ms}}, 3500ms, 1000).value().text(),
        HasSubstr("max_silence 6"));
}

} // namespace

} // namespace mmm::model
