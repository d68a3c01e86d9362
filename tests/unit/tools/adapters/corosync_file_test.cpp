// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/adapters/corosync_file.h"

#include <gmock/gmock.h>

namespace mmm::cluster {
namespace {

TEST(ACorosyncFile, HasEachKeyInItsOwnSection)
{
    const auto file = parse_corosync_file(R"(
totem {
    # cluster_name: old
    cluster_name: shop
}
nodelist {
    node {
        ring1_addr: fd00::41
        ring0_addr: 10.0.0.65
        name: M1
    }
    # node {
    node {
        ring0_addr: db2
    }
}
service {
    name: pacemaker
}
quorum {
    device {
        model: net
        net {
            host: 10.0.0.60
        }
    }
}
})");

    EXPECT_EQ(file.cluster_name, "shop");
    EXPECT_EQ(file.quorum_device, "10.0.0.60");
    ASSERT_EQ(file.nodes.size(), 2U);
    EXPECT_THAT(file.nodes.front().addresses, testing::ElementsAre("10.0.0.65", "fd00::41"));
    EXPECT_EQ(file.find_node("db2"), &file.nodes.back());
    EXPECT_EQ(file.find_node("pacemaker"), nullptr);
    EXPECT_FALSE(file.has_address("10.0.0.60"));
}

} // namespace
} // namespace mmm::cluster
