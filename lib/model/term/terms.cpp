// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/term/terms.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace mmm::model {

std::optional<WriterRecord> Terms::last() const
{
    std::optional<WriterRecord> latest;
    for (const auto& record : recorded) {
        latest = later_of(std::move(latest), record);
    }
    for (const auto& opening : told) {
        if (!opening.is_written_first) {
            latest = later_of(std::move(latest), opening);
        }
    }
    return latest;
}

std::optional<WriterRecord> Terms::forgotten(const std::vector<TermMark>& marks) const
{
    auto term = last().value_or(WriterRecord());
    const auto on_record = term.mark();
    for (const auto& opening : told) {
        if (opening.move > term.move) {
            term = opening;
        }
    }
    for (const auto& mark : marks) {
        if (mark.move > term.move) {
            term = {};
            term.move = mark.move;
            term.writer = mark.writer;
            term.identity = mark.identity;
        }
        if (mark.is_later_than(term.mark())) {
            term.revision = mark.revision;
        }
    }
    return term.mark() == on_record ? std::nullopt
                                    : std::optional(without_promises(std::move(term)));
}

bool Terms::are_written_first(const std::vector<std::string>& hosts) const
{
    return std::ranges::all_of(hosts, [this](const std::string& host) {
        const auto record = std::ranges::find(recorded, host, &WriterRecord::writer);
        const auto opening = std::ranges::find(told, host, &WriterRecord::writer);
        return record != recorded.end() && record->is_written_first &&
               (opening == told.end() || opening->is_written_first);
    });
}

std::uint64_t Terms::next_number(const std::vector<HistoryEntry>& history) const
{
    std::uint64_t highest = 0;
    for (const auto* records : {&recorded, &told}) {
        for (const auto& record : *records) {
            highest = std::max(highest, record.move);
        }
    }
    for (const auto& entry : history) {
        if (const auto* move = std::get_if<MoveEntry>(&entry)) {
            highest = std::max(highest, move->number);
        }
    }
    return highest + 1;
}

std::optional<WriterRecord>
later_of(std::optional<WriterRecord> one, std::optional<WriterRecord> other)
{
    const auto order = [](const WriterRecord& record) {
        return std::tuple(record.move, record.is_written_first, record.opened_at_ms);
    };
    return !one || (other && order(*other) > order(*one)) ? std::move(other) : std::move(one);
}

void inherit_untold_losses(
    WriterRecord& next, const WriterRecord& last, const std::vector<HistoryEntry>& history)
{
    const bool is_told = std::ranges::any_of(history, [&](const HistoryEntry& entry) {
        const auto* move = std::get_if<MoveEntry>(&entry);
        return move != nullptr && move->number == last.move && move->to == last.writer;
    });
    if (is_told) {
        return;
    }
    const auto add = [](std::vector<std::string>& lines, const std::vector<std::string>& more) {
        for (const auto& line : more) {
            if (!std::ranges::contains(lines, line)) {
                lines.push_back(line);
            }
        }
    };
    add(next.possible_loss, last.possible_loss);
    add(next.accepted_loss, last.accepted_loss);
}

WriterRecord without_promises(WriterRecord term)
{
    term.durability = Durability::available;
    term.absent.clear();
    for (auto& replica : term.replicas) {
        replica.may_acknowledge = true;
    }
    return term;
}

std::optional<WriterRecord> term_to_record_again(
    const WriterRecord& own, const Terms& terms, const std::vector<TermMark>& marks)
{
    auto again = Terms{terms.recorded, {own}}.forgotten(marks);
    if (!own.is_written_first || !again || again->move != own.move || again->writer != own.writer) {
        return std::nullopt;
    }
    ++again->revision;
    return again;
}

bool follows_directly(const WriterRecord& record, const WriterRecord& last_known)
{
    return record.move == last_known.move + 1 && record.former == last_known.writer &&
           (record.is_written_first || record.opened_at_ms > last_known.opened_at_ms);
}

bool is_new_opening(const WriterRecord& told, const std::vector<HistoryEntry>& history)
{
    return is_new_move(history, told.move, told.opened_at_ms);
}

std::optional<WriterRecord>
record_behind(const WriterRecord& record, const std::vector<HistoryEntry>& history)
{
    const MoveEntry* last = nullptr;
    bool has_the_record = false;
    for (const auto& entry : history) {
        const auto* move = std::get_if<MoveEntry>(&entry);
        if (move == nullptr) {
            continue;
        }
        has_the_record =
            has_the_record || (move->number == record.move && move->to == record.writer &&
                               move->time_ms == record.opened_at_ms);
        // An earlier move can have a higher number, if the cluster never noted that move.
        const bool is_behind = has_the_record || move->time_ms > record.opened_at_ms;
        if (is_behind && (last == nullptr || move->number >= last->number)) {
            last = move;
        }
    }
    if (!has_the_record || last->number <= record.move) {
        return std::nullopt;
    }
    WriterRecord behind;
    behind.move = last->number;
    behind.writer = last->to;
    behind.identity = last->to == record.writer ? record.identity : ServerIdentity{};
    behind.durability = record.durability;
    behind.former = last->from;
    behind.opened_at_ms = last->time_ms;
    behind.events = record.events;
    if (auto opened = Transactions::parse(last->opened_at)) {
        behind.opened = std::move(*opened);
    } else if (auto place = LogPlace::parse(last->opened_at)) {
        behind.opened_place = std::move(*place);
    }
    return behind;
}

} // namespace mmm::model
