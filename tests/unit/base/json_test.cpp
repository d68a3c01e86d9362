// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/json.h"

#include <gtest/gtest.h>

namespace mmm {

namespace {

TEST(AJsonValue, IsWrittenWithAndWithoutBlanks)
{
    const std::vector<std::string> hosts{"M1", "a, b: \"c\"\n"};
    const auto json = Json::object(
        {{"hosts", hosts},
         {"ok", true},
         {"lag", std::optional<int>()},
         {"since", -1},
         {"none", Json::object({})}});
    EXPECT_EQ(
        json.compact(),
        R"({"hosts":["M1","a, b: \"c\"\u000a"],"ok":true,"lag":null,"since":-1,"none":{}})");
    EXPECT_EQ(
        json.spaced(),
        R"({"hosts": ["M1", "a, b: \"c\"\u000a"], "ok": true, "lag": null, "since": -1, "none": {}})");
}

} // namespace

} // namespace mmm
