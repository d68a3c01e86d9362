// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/host_reason.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

TEST(AReason, IsRecognisedByItsCodeWhateverItsWords)
{
    const Reason quarantine{HostReason::quarantine, "waits for the other master"};
    EXPECT_EQ(parse_reason(quarantine.code(), quarantine.text).kind, HostReason::quarantine);
    const auto kept_out = make_reason(HostReason::kept_out, "no threads", 1135);
    const auto read = parse_reason(kept_out.code(), "other words");
    EXPECT_EQ(read.kind, HostReason::kept_out);
    EXPECT_EQ(read.error, 1135U);
    EXPECT_EQ(parse_reason("unheard", "words").kind, HostReason::other);
}

TEST(AReason, WithoutACodeIsUnknownWhateverItsWords)
{
    for (const auto kind :
         {HostReason::kept_out,
          HostReason::frozen,
          HostReason::other_master,
          HostReason::recovery,
          HostReason::flapping,
          HostReason::quarantine,
          HostReason::stuck_commits,
          HostReason::failed_applier}) {
        const auto text = make_reason(kind, "M1 lacks 0-2-392").text;
        const auto read = parse_reason("", text);
        EXPECT_EQ(read.kind, HostReason::other);
        EXPECT_EQ(read.text, text);
    }
    EXPECT_EQ(parse_reason("", "").kind, HostReason::none);
}

} // namespace
} // namespace mmm::model
