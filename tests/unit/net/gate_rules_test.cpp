// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/connection_ages.h"
#include "lib/net/gate_rules.h"

#include <gtest/gtest.h>

namespace mmm::net {
namespace {

using namespace std::chrono_literals;

TcpConnection client_between(const char* remote, const char* local, std::uint16_t port = 3306)
{
    return {
        .local = {*parse_ip_address(local), port}, .remote = {*parse_ip_address(remote), 40000}};
}

TEST(AGate, CoversTheHostsOwnAddressOnlyWhenItKnowsTheReplicas)
{
    GateScope scope{.port = 3306, .leaving = {*parse_ip_address("192.0.2.70")}};
    EXPECT_TRUE(scope.covers(client_between("::ffff:192.0.2.50", "::ffff:192.0.2.70")));
    EXPECT_FALSE(scope.covers(client_between("192.0.2.50", "192.0.2.70", 22)));
    EXPECT_FALSE(scope.covers(client_between("192.0.2.50", "192.0.2.65")));

    scope.hosts = {*parse_ip_address("192.0.2.66")};
    EXPECT_TRUE(scope.covers(client_between("192.0.2.50", "192.0.2.65")));
    EXPECT_TRUE(scope.covers(client_between("192.0.2.66", "192.0.2.70")));
    EXPECT_FALSE(scope.covers(client_between("192.0.2.66", "192.0.2.65")));
    EXPECT_FALSE(scope.covers(client_between("127.0.0.1", "127.0.0.1")));
}

TEST(ADrain, WaitsNeitherForPoolsNorForIdleConnections)
{
    TcpConnection connection;
    connection.quiet = 30ms;
    EXPECT_TRUE(is_running_request(connection, 0s, 1s));
    EXPECT_FALSE(is_running_request(connection, 2s, 1s));
    connection.quiet = 600ms;
    EXPECT_FALSE(is_running_request(connection, 0s, 1s));
    connection.awaits_answer = true;
    EXPECT_TRUE(is_running_request(connection, 0s, 1s));
}

TEST(AConnection, IsAsOldAsItsFirstSighting)
{
    TcpConnection first;
    TcpConnection second;
    second.cookie = {7, 0};
    ConnectionAges ages;
    EXPECT_TRUE(ages.update({first}, 1000));
    EXPECT_FALSE(ages.update({first}, 2000));
    EXPECT_EQ(ages.age_of(first, 5000), 4s);
    EXPECT_EQ(ages.age_of(second, 5000), 0s);
}

} // namespace
} // namespace mmm::net
