// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/model/history/move_history.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

MoveEntry move_at(std::uint64_t number, std::int64_t second, std::string from, std::string to)
{
    MoveEntry move;
    move.number = number;
    move.time_ms = second * 1000;
    move.kind = MoveKind::failover;
    move.from = std::move(from);
    move.to = std::move(to);
    move.interruption_ms = 20000;
    return move;
}

std::vector<HistoryEntry> two_failovers()
{
    auto second = move_at(2, 10000, "M1", "M2");
    second.outage = Outage{3000, 2000, 15000};
    std::string file;
    for (const auto& entry : std::vector<HistoryEntry>{
             move_at(1, 100, "", "M1"),
             EventEntry{5000000, "slave1", "an order of long ago"},
             EventEntry{9990000, "M2", "could not promote: a=b; c"},
             second,
             EventEntry{9995000, "slave1", "an order that is heard of late"},
             EventEntry{14000000, "M1", "replicates from M2"},
             EventEntry{19900000, "M2", "made its server read-only", true},
             move_at(3, 20000, "M2", "M1"),
             EventEntry{30000000, "M1", "made its server read-only", true}}) {
        file = add_to_history(add_to_history(file, entry, 100), entry, 100);
    }
    return parse_history(file);
}

std::string story_of(std::uint64_t number)
{
    return render_incident(
        incident_of(two_failovers(), number), [](std::int64_t time) { return cat(time); });
}

TEST(AnIncident, ReachesFromTheFailureToTheOldWritersReturn)
{
    EXPECT_EQ(
        story_of(2),
        "9980  M1: stopped responding\n"
        "9983  M2: detected that M1 had left the cluster\n"
        "9985  M1: was fenced\n"
        "9990  M2: could not promote: a=b; c\n"
        "9995  slave1: an order that is heard of late\n"
        "10000  M2: took over from M1 in a failover; 20000 ms without writes, nothing lost\n"
        "    M1 stopped responding, and writes resumed 20000 ms later (detection 3000 ms, fencing "
        "2000 ms, promotion 15000 ms)\n"
        "14000  M1: replicates from M2\n");
    EXPECT_THAT(
        story_of(3),
        testing::StartsWith("19900  M2: made its server read-only\n20000  M1: took over from M2"));
}

TEST(AnIncident, ThatHasNoMoveYetHasTheNextNumber)
{
    EXPECT_EQ(story_of(4), "30000  M1: made its server read-only\n");
    EXPECT_EQ(story_of(5), "");
}

TEST(TheEndOfWrites, IsOfThatWriterSinceTheLastMove)
{
    EXPECT_EQ(end_of_writes(two_failovers(), "M1"), 30000000);
    EXPECT_EQ(end_of_writes(two_failovers(), "M2"), std::nullopt);
}

TEST(Events, PushNoMoveOutOfTheHistory)
{
    auto file = add_to_history("", move_at(1, 100, "", "M1"), 10);
    for (std::int64_t time = 0; time < 50; ++time) {
        file = add_to_history(file, EventEntry{time, "M1", "again"}, 10);
    }
    EXPECT_THAT(file, testing::StartsWith("move "));
    EXPECT_EQ(parse_history(file).size(), 6U);
}

} // namespace
} // namespace mmm::model
