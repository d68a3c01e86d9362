// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/replace/server_there.h"

#include <gtest/gtest.h>

namespace mmm::replace {

namespace {

using model::ClusterStatus;
using model::HostState;
using model::InstanceRole;

/// The host said ONLINE before its server was stopped for the new data.
ClusterStatus with_server(InstanceRole role)
{
    ClusterStatus status;
    status.nodes.push_back(
        {.name = "slave1",
         .attributes = {{"mmm-state-mysql", "ONLINE"}, {"mmm-state-since-mysql", "17"}}});
    auto& instance = status.instances.emplace_back();
    instance.id = "mysql";
    instance.role = role;
    instance.nodes = {"slave1"};
    return status;
}

TEST(ServerThere, RunsOnlyOnceItHasStarted)
{
    EXPECT_TRUE(find_server(with_server(InstanceRole::unpromoted), "mysql", "slave1").runs());
    const auto starting = find_server(with_server(InstanceRole::starting), "mysql", "slave1");
    EXPECT_TRUE(starting.active);
    EXPECT_FALSE(starting.runs());
    EXPECT_EQ(starting.state, HostState::online);
}

TEST(ServerThere, IsLookedForOnItsHost)
{
    const auto status = with_server(InstanceRole::promoted);
    EXPECT_TRUE(find_server(status, "mysql", "slave1").promoted);
    EXPECT_FALSE(find_server(status, "mysql", "M2").active);
    EXPECT_FALSE(find_server(status, "other", "slave1").active);
}

} // namespace

} // namespace mmm::replace
