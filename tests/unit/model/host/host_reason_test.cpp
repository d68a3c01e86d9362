// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/host_reason.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

constexpr auto waiting = HostState::awaiting_recovery;

HostReason without_code(HostState state, std::string_view text)
{
    return parse_reason(state, "", text).kind;
}

TEST(AReason, IsRecognisedByItsCodeWhateverItsWords)
{
    const Reason quarantine{HostReason::quarantine, "waits for the other master"};
    EXPECT_EQ(
        parse_reason(waiting, quarantine.code(), quarantine.text).kind, HostReason::quarantine);
    const auto kept_out = make_reason(HostReason::kept_out, "no threads", 1135);
    const auto read = parse_reason(HostState::online, kept_out.code(), "other words");
    EXPECT_EQ(read.kind, HostReason::kept_out);
    EXPECT_EQ(read.error, 1135U);
    EXPECT_EQ(parse_reason(waiting, "unheard", "words").kind, HostReason::other);
}

TEST(AReason, WithoutACodeIsRecognisedByItsText)
{
    for (const auto reason :
         {HostReason::none,
          HostReason::kept_out,
          HostReason::frozen,
          HostReason::other_master,
          HostReason::stuck_commits}) {
        EXPECT_EQ(without_code(HostState::online, make_reason(reason).text), reason);
    }
    for (const auto reason : {HostReason::recovery, HostReason::flapping, HostReason::quarantine}) {
        EXPECT_EQ(without_code(waiting, make_reason(reason, "M1 lacks 0-2-392").text), reason);
    }
}

TEST(AReason, IsRecognisedFromHostsOfTheFirstVersion)
{
    EXPECT_EQ(without_code(waiting, "waits for the other master"), HostReason::other_master);
    EXPECT_EQ(without_code(waiting, "waits for auto_set_online (60 s)"), HostReason::recovery);
    EXPECT_EQ(without_code(waiting, "flapping: left ONLINE 4 times"), HostReason::flapping);
    EXPECT_EQ(without_code(waiting, "has 1 transaction that M1 lacks"), HostReason::quarantine);
    EXPECT_EQ(without_code(HostState::replication_fail, "the receiver stopped"), HostReason::other);
}

TEST(AReason, OfAQuarantineOutlastsAFrozenState)
{
    const auto frozen = make_reason(HostReason::frozen).text;
    EXPECT_EQ(without_code(waiting, frozen), HostReason::frozen);
    EXPECT_EQ(
        without_code(waiting, make_reason(HostReason::frozen, "has 1 transaction").text),
        HostReason::quarantine);
}

} // namespace
} // namespace mmm::model
