// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/event_record.h"

#include <gmock/gmock.h>

namespace mmm::model {

namespace {

EventState tidy(std::string_view status, std::int64_t altered_at)
{
    return {
        {"app", "tidy", "root@localhost", status == "ENABLED"}, status == "DISABLED", altered_at};
}

EventHandover after_a_writer_with(const EventState& event)
{
    EventHandover handover;
    handover.recorded.emplace().add_text(review_events({event}, {}).record.to_text());
    handover.listed.emplace(event.enabled ? 1U : 0U, event.full_name());
    return handover;
}

std::optional<bool> runs_after(const EventHandover& handover, const EventState& own)
{
    return known_at_promotion({own}, handover).runs(own);
}

TEST(AScheduledEvent, RunsOnTheNextWriterIfItRanBefore)
{
    EXPECT_EQ(runs_after(after_a_writer_with(tidy("ENABLED", 5)), tidy("", 5)), true);
    EXPECT_EQ(runs_after(after_a_writer_with(tidy("DISABLED", 5)), tidy("", 5)), false);
    EXPECT_EQ(runs_after(after_a_writer_with(tidy("DISABLED", 5)), tidy("ENABLED", 5)), false);
}

TEST(AScheduledEvent, IsUnknownIfItMayHaveChangedSinceTheRecord)
{
    auto seen = tidy("ENABLED", 5);
    EXPECT_EQ(runs_after(after_a_writer_with(seen), tidy("", 6)), std::nullopt);
    seen.is_just_altered = true;
    EXPECT_EQ(runs_after(after_a_writer_with(seen), tidy("", 5)), std::nullopt);
}

TEST(AScheduledEvent, IsAsTheFormerWriterSaysIfThatAnswers)
{
    auto handover = after_a_writer_with(tidy("ENABLED", 5));
    handover.at_former_writer = {tidy("DISABLED", 6)};
    EXPECT_EQ(runs_after(handover, tidy("", 6)), false);
}

TEST(AScheduledEvent, RunsOnAMasterThatWasLoadedFromADump)
{
    auto own = tidy("", 9);
    own.is_altered_here = true;
    EXPECT_EQ(runs_after(after_a_writer_with(tidy("ENABLED", 5)), own), true);
}

TEST(AScheduledEvent, DoesNotRunBecauseSomebodyEnabledItOnAReplica)
{
    auto handover = after_a_writer_with(tidy("DISABLED", 5));
    EXPECT_EQ(runs_after(handover, tidy("ENABLED", 6)), std::nullopt);
    handover.follows_itself = true;
    EXPECT_EQ(runs_after(handover, tidy("ENABLED", 6)), true);
}

TEST(AScheduledEvent, GoesByTheListOfAnOlderVersionOrOfASource)
{
    EventHandover handover{.listed = std::vector<std::string>{"app.tidy"}};
    EXPECT_EQ(runs_after(handover, tidy("", 5)), true);
    handover.recorded.emplace().add(tidy("DISABLED", 5));
    handover.follows_source = true;
    EXPECT_EQ(runs_after(handover, tidy("", 5)), true);
    EXPECT_EQ(runs_after({}, tidy("ENABLED", 5)), true);
}

TEST(AScheduledEvent, IsReportedUnlessItIsKnownToHaveBeenOff)
{
    EventRecord known;
    known.add(tidy("DISABLED", 5));
    EXPECT_THAT(review_events({tidy("", 5)}, known).left_off, testing::IsEmpty());
    EXPECT_THAT(review_events({tidy("", 6)}, known).left_off, testing::ElementsAre("app.tidy"));
}

TEST(AScheduledEvent, IsRecordedInAsciiWhateverItsName)
{
    auto event = tidy("ENABLED", 5);
    event.name = "ä,:";
    EXPECT_EQ(review_events({event}, {}).record.to_text(), "events,app.%C3%A4%2C%3A:5:on");
    const auto handover = after_a_writer_with(event);
    event.enabled = false;
    EXPECT_EQ(runs_after(handover, event), true);
}

} // namespace

} // namespace mmm::model
