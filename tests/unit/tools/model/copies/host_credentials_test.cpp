// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/host_credentials.h"
#include "lib/tools/model/copies/transfer_state.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

std::string refusal_of_credentials(const HostCredentials& first, const HostCredentials& second)
{
    const auto checked = check_credentials_agree({{"db1", first}, {"db2", second}});
    return checked ? "" : checked.error().message;
}

TEST(TheHostsCredentials, MustHaveTheSamePasswords)
{
    EXPECT_EQ(refusal_of_credentials({"a1"}, {"a1"}), "");
    EXPECT_THAT(
        refusal_of_credentials({"a1"}, {"b2"}),
        testing::StartsWith("db1 and db2 have different passwords"));
}

TEST(TheHostsCredentials, MustTrustEachOthersAuthorityWhereTheyVerify)
{
    const HostCredentials changed{"a1", "new", {"old", "new"}};
    EXPECT_EQ(refusal_of_credentials(changed, {"a1", "old", {"old", "new"}}), "");
    EXPECT_THAT(
        refusal_of_credentials(changed, {"a1", "old", {"old"}}),
        testing::StartsWith("db2 does not have the tls_secret of db1"));
    EXPECT_EQ(refusal_of_credentials({"a1", "own"}, {"a1", "other"}), "") << "no tls_secret";
    EXPECT_EQ(refusal_of_credentials(changed, {"a1", "", {"new"}}), "") << "the site's certificate";
}

TEST(TheHostsCredentials, AreUnknownOnAnOlderHost)
{
    EXPECT_THAT(refusal_of_credentials({"a1"}, {}), testing::HasSubstr("pcs node standby db2"));
}

TEST(TheHostsCredentials, TravelInTheStateOfARestore)
{
    const TransferState state{.transfer = "t", .credentials = {"a1", "new", {"old", "new"}}};
    EXPECT_EQ(TransferState::parse(state.to_text()).value_or({}), state);
}

} // namespace
} // namespace mmm::model
