// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "snmp/metrics/metrics_command_line.h"

#include <gtest/gtest.h>

namespace mmm::monitoring {
namespace {

using Kind = MetricsCommand::Kind;

TEST(TheMetricsCommandLine, PrintsWhenNothingIsSaid)
{
    EXPECT_EQ(parse_metrics_command({})->kind, Kind::print);
}

TEST(TheMetricsCommandLine, TakesAddressesOfTheLoopbackInterface)
{
    const auto command = parse_metrics_command({"--listen=127.0.0.1:9867"});
    ASSERT_TRUE(command);
    EXPECT_EQ(command->kind, Kind::listen);
    EXPECT_EQ(command->endpoint.address, net::parse_ip_address("127.0.0.1"));
    EXPECT_EQ(command->endpoint.port, 9867U);
    EXPECT_EQ(
        parse_metrics_command({"--listen", "[::1]:80"})->endpoint.address,
        net::parse_ip_address("::1"));
}

TEST(TheMetricsCommandLine, LetsLaterOptionsOverrideThoseOfAUnit)
{
    EXPECT_EQ(parse_metrics_command({"--output=a", "--output=b"})->file, "b");
    EXPECT_EQ(
        parse_metrics_command({"--listen=127.0.0.1:1", "--output=b"})->kind, Kind::write_file);
    EXPECT_EQ(parse_metrics_command({"--output=b", "--listen=127.0.0.1:1"})->kind, Kind::listen);
}

TEST(TheMetricsCommandLine, NeedsAnIpAddressAndAPort)
{
    EXPECT_TRUE(parse_metrics_command({"--listen", "192.168.0.65:9867"}));
    for (const auto* address :
         {":9867",
          "localhost:80",
          "127.evil.example:80",
          "127.0.0.1:0",
          "127.0.0.1:65536",
          "127.0.0.1"}) {
        EXPECT_FALSE(parse_metrics_command({"--listen", address})) << address;
    }
}

} // namespace
} // namespace mmm::monitoring
