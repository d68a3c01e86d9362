// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which entries of the history belong to one move.
#include "lib/base/format.h"
#include "lib/model/history/move_history.h"

#include <algorithm>
#include <limits>
#include <ranges>

namespace mmm::model {

namespace {

/// What has happened this near to a move is taken for its cause, or for its aftermath.
constexpr std::int64_t near_to_move_ms = 600000;

std::int64_t time_of_entry(const HistoryEntry& entry)
{
    return std::visit([](const auto& each) { return each.time_ms; }, entry);
}

bool stops_writes(const HistoryEntry& entry)
{
    const auto* event = std::get_if<EventEntry>(&entry);
    return event != nullptr && event->stops_writes;
}

/// When the trouble began that `move` has ended.
std::int64_t beginning_of_move(const MoveEntry& move)
{
    return move.time_ms -
           std::max(move.interruption_ms.value_or(0), move.outage.value_or(Outage()).total_ms());
}

/// True if the entry, which is younger than `move`, tells how its old writer came back.
bool is_return_after(const MoveEntry& move, const HistoryEntry& entry)
{
    const auto* event = std::get_if<EventEntry>(&entry);
    const auto* loss = std::get_if<LossEntry>(&entry);
    const auto* rebuild = std::get_if<RebuildEntry>(&entry);
    return (event != nullptr && event->host == move.from) ||
           (loss != nullptr && loss->host == move.from) ||
           (rebuild != nullptr && rebuild->host == move.from);
}

} // namespace

std::vector<HistoryEntry>
incident_of(const std::vector<HistoryEntry>& entries, std::uint64_t number)
{
    std::vector<const MoveEntry*> moves;
    std::vector<HistoryEntry> told;
    for (const auto& entry : entries) {
        if (const auto* move = std::get_if<MoveEntry>(&entry)) {
            moves.push_back(move);
        } else {
            told.push_back(entry);
        }
    }
    std::ranges::stable_sort(told, {}, time_of_entry);
    // A restored cluster counts anew.
    const auto at = std::ranges::find(moves | std::views::reverse, number, &MoveEntry::number);
    if (at == moves.rend()) {
        const bool is_next = number == (moves.empty() ? 1 : moves.back()->number + 1);
        std::erase_if(told, [&](const HistoryEntry& each) {
            return !is_next || (!moves.empty() && time_of_entry(each) <= moves.back()->time_ms);
        });
        return told;
    }
    const auto& move = **at;
    const auto from = std::max(
        beginning_of_move(move) - near_to_move_ms, at + 1 == moves.rend() ? 0 : at[1]->time_ms);
    auto until = at == moves.rbegin() ? std::numeric_limits<std::int64_t>::max()
                                      : beginning_of_move(*at[-1]);
    for (const auto& each : told) {
        if (time_of_entry(each) > move.time_ms && stops_writes(each)) {
            until = std::min(until, time_of_entry(each));
        }
    }
    std::erase_if(told, [&](const HistoryEntry& each) {
        const auto time = time_of_entry(each);
        return time <= from || (time > move.time_ms && time >= until) ||
               (time > move.time_ms + near_to_move_ms && !is_return_after(move, each));
    });
    if (const auto& outage = move.outage) {
        const auto fenced_ms = std::min(
            beginning_of_move(move) + outage->detection_ms + outage->fencing_ms, move.time_ms);
        const auto noticed_ms = fenced_ms - outage->fencing_ms;
        told.emplace_back(
            EventEntry{noticed_ms - outage->detection_ms, move.from, "stopped responding", true});
        told.emplace_back(
            EventEntry{
                noticed_ms,
                move.to,
                formatted("detected that {} had left the cluster", move.from)});
        told.emplace_back(EventEntry{fenced_ms, move.from, "was fenced"});
    }
    told.emplace_back(move);
    std::ranges::stable_sort(told, {}, time_of_entry);
    return told;
}

std::int64_t time_of_last_move(const std::vector<HistoryEntry>& entries)
{
    std::int64_t opened_ms = 0;
    for (const auto& entry : entries) {
        opened_ms = std::holds_alternative<MoveEntry>(entry) ? time_of_entry(entry) : opened_ms;
    }
    return opened_ms;
}

std::optional<std::int64_t>
end_of_writes(const std::vector<HistoryEntry>& entries, const std::string& writer)
{
    const auto opened_ms = time_of_last_move(entries);
    std::optional<std::int64_t> first;
    for (const auto& entry : entries) {
        const auto time = time_of_entry(entry);
        if (stops_writes(entry) && std::get<EventEntry>(entry).host == writer && opened_ms > 0 &&
            time > opened_ms) {
            first = std::min(time, first.value_or(time));
        }
    }
    return first;
}

} // namespace mmm::model
