// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The history for people and for programs.
#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/format.h"
#include "lib/base/json.h"
#include "lib/model/history/move_history.h"

#include <algorithm>
#include <array>

namespace mmm::model {

namespace {

using Row = std::array<std::string, 6>;

constexpr std::string_view indent = "    ";

std::string moved(const MoveEntry& move)
{
    return cat(move.from.empty() ? "-" : move.from, " -> ", move.to);
}

std::string duration(const std::optional<std::int64_t>& milliseconds)
{
    return milliseconds ? cat(*milliseconds, " ms") : "unknown";
}

std::string loss_of(const MoveEntry& move)
{
    if (!move.possible_loss.empty()) {
        return "possible";
    }
    return move.overrides.empty() ? "none" : "accepted";
}

Row row_of(const MoveEntry& move, std::string (*local_time)(std::int64_t))
{
    return {
        cat(move.number),
        local_time(move.time_ms / 1000),
        moved(move),
        std::string(to_text(move.kind)),
        move.kind == MoveKind::first && !move.interruption_ms ? "-"
                                                              : duration(move.interruption_ms),
        loss_of(move)};
}

std::string describe(const LossEntry& loss, std::string (*local_time)(std::int64_t))
{
    return cat(
        local_time(loss.time_ms / 1000),
        "  ",
        loss.host,
        loss.fate == LossEntry::Fate::rolled_back ? " rolled back " : " is quarantined with ",
        loss.count == 0 ? ""
                        : cat(loss.count, loss.count == 1 ? " transaction: " : " transactions: "),
        loss.transactions,
        loss.archive.empty() ? "" : cat("; archived in ", loss.archive));
}

std::string describe(const RebuildEntry& rebuild, std::string (*local_time)(std::int64_t))
{
    return formatted(
        "{}  {} was rebuilt automatically from {}: {}{}",
        local_time(rebuild.time_ms / 1000),
        rebuild.host,
        rebuild.from,
        rebuild.cause,
        rebuild.kept.empty() ? "" : formatted("; its old data is kept in {}", rebuild.kept));
}

std::string describe(const EventEntry& event, std::string (*local_time)(std::int64_t))
{
    return cat(local_time(event.time_ms / 1000), "  ", event.host, ": ", printable(event.text));
}

/// The table's columns, as wide as their widest cell; the last one is not padded.
std::string layout(const Row& row, const std::array<std::size_t, 6>& widths, std::string_view who)
{
    std::string line;
    for (std::size_t i = 0; i < row.size(); ++i) {
        line += row[i];
        line.append(widths[i] - row[i].size() + 2, ' ');
    }
    return cat(line, who, "\n");
}

std::string details(const MoveEntry& move)
{
    std::string text;
    if (const auto& outage = move.outage) {
        text += formatted(
            "{}{} stopped responding, and writes resumed {} ms later (detection {} ms, fencing {} "
            "ms, promotion {} ms)\n",
            indent,
            move.from,
            outage->total_ms(),
            outage->detection_ms,
            outage->fencing_ms,
            outage->promotion_ms);
    }
    if (!move.closed_at.empty()) {
        text += formatted("{}old writer became read-only at position {}\n", indent, move.closed_at);
    }
    if (!move.opened_at.empty()) {
        text += formatted("{}new writer became writable at position {}\n", indent, move.opened_at);
    }
    for (const auto& line : move.possible_loss) {
        text += cat(indent, "possible loss: ", line, "\n");
    }
    for (const auto& line : move.overrides) {
        text += cat(indent, "override: ", line, "\n");
    }
    if (!move.settled.empty()) {
        text += cat(indent, move.settled, "\n");
    }
    return text;
}

std::string promotion_in_words(const MoveEntry& move)
{
    if (move.kind == MoveKind::first || move.from.empty()) {
        return "became the writer";
    }
    if (move.from == move.to) {
        return "became the writer again";
    }
    return move.kind == MoveKind::planned
               ? formatted("took over from {} in a switchover", move.from)
               : formatted("took over from {} in a failover", move.from);
}

std::string pause_in_words(const MoveEntry& move)
{
    if (move.interruption_ms) {
        return formatted("{} ms without writes, ", *move.interruption_ms);
    }
    return move.kind == MoveKind::first ? "" : "downtime unknown, ";
}

std::string_view loss_in_words(const MoveEntry& move)
{
    if (!move.possible_loss.empty()) {
        return "transactions may have been lost";
    }
    return move.overrides.empty() ? "nothing lost" : "an operator accepted the risk of data loss";
}

std::string describe(const MoveEntry& move, std::string (*local_time)(std::int64_t))
{
    auto text = formatted(
        "{}  {}: {}{}; {}{}\n{}",
        local_time(move.time_ms / 1000),
        move.to,
        promotion_in_words(move),
        move.who.empty() ? "" : formatted(" (requested by: {})", move.who),
        pause_in_words(move),
        loss_in_words(move),
        details(move));
    text.pop_back();
    return text;
}

// ------------------------------------------------------------------------------------------- JSON

Json outage_json(const Outage& outage)
{
    return Json::object(
        {{"total_ms", outage.total_ms()},
         {"detection_ms", outage.detection_ms},
         {"fencing_ms", outage.fencing_ms},
         {"promotion_ms", outage.promotion_ms}});
}

std::string object(const MoveEntry& move)
{
    return Json::object({{"number", move.number},
                         {"time_ms", move.time_ms},
                         {"kind", to_text(move.kind)},
                         {"who", Json::text_or_null(move.who)},
                         {"from", Json::text_or_null(move.from)},
                         {"to", move.to},
                         {"closed_at", Json::text_or_null(move.closed_at)},
                         {"opened_at", Json::text_or_null(move.opened_at)},
                         {"interruption_ms", move.interruption_ms},
                         {"possible_loss", move.possible_loss},
                         {"overrides", move.overrides},
                         {"outage", move.outage ? outage_json(*move.outage) : Json()}})
        .spaced();
}

std::string object(const LossEntry& loss)
{
    return Json::object({{"time_ms", loss.time_ms},
                         {"host", loss.host},
                         {"transactions", loss.transactions},
                         {"count", loss.count == 0 ? Json() : loss.count},
                         {"fate", to_text(loss.fate)},
                         {"archive", Json::text_or_null(loss.archive)}})
        .spaced();
}

std::string object(const RebuildEntry& rebuild)
{
    return Json::object({{"time_ms", rebuild.time_ms},
                         {"host", rebuild.host},
                         {"from", rebuild.from},
                         {"cause", rebuild.cause},
                         {"kept", Json::text_or_null(rebuild.kept)}})
        .spaced();
}

std::string object(const EventEntry& event)
{
    return Json::object({{"time_ms", event.time_ms}, {"host", event.host}, {"text", event.text}})
        .spaced();
}

template<typename Entry>
std::string objects(const std::vector<HistoryEntry>& entries)
{
    std::vector<std::string> items;
    for (const auto& entry : entries) {
        if (const auto* each = std::get_if<Entry>(&entry)) {
            items.push_back(cat("\n    ", object(*each)));
        }
    }
    return items.empty() ? "[]" : cat("[", join(items, ","), "\n  ]");
}

} // namespace

std::string render_history(
    const std::vector<HistoryEntry>& entries, std::string (*local_time)(std::int64_t seconds))
{
    const Row heading{"No", "When", "Writer", "Kind", "Interruption", "Loss"};
    std::array<std::size_t, 6> widths{};
    const auto widen = [&widths](const Row& row) {
        for (std::size_t i = 0; i < row.size(); ++i) {
            widths[i] = std::max(widths[i], row[i].size());
        }
    };
    widen(heading);
    for (const auto& entry : entries) {
        if (const auto* move = std::get_if<MoveEntry>(&entry)) {
            widen(row_of(*move, local_time));
        }
    }
    std::string text = layout(heading, widths, "By");
    std::uint64_t above = 0;
    for (const auto& entry : entries) {
        if (const auto* move = std::get_if<MoveEntry>(&entry)) {
            text += layout(row_of(*move, local_time), widths, move->who.empty() ? "-" : move->who);
            text += details(*move);
            above = move->number;
        } else if (const auto* rebuild = std::get_if<RebuildEntry>(&entry)) {
            text += cat(indent, describe(*rebuild, local_time), "\n");
        } else if (std::holds_alternative<LossEntry>(entry)) {
            const auto& loss = std::get<LossEntry>(entry);
            // A host that was away for several moves hears only of the last one.
            const auto cause =
                loss.term != 0 && above <= loss.term
                    ? formatted(" (after entry {}, which this node did not record)", loss.term + 1)
                    : "";
            text += cat(indent, describe(loss, local_time), cause, "\n");
        }
    }
    return text;
}

std::string render_incident(
    const std::vector<HistoryEntry>& entries, std::string (*local_time)(std::int64_t seconds))
{
    std::string text;
    for (const auto& entry : entries) {
        text +=
            std::visit([&](const auto& each) { return describe(each, local_time); }, entry) + "\n";
    }
    return text;
}

std::string render_history_json(const std::vector<HistoryEntry>& entries)
{
    const auto rebuilds = objects<RebuildEntry>(entries);
    const auto events = objects<EventEntry>(entries);
    return cat(
        "{\n  \"moves\": ",
        objects<MoveEntry>(entries),
        ",\n  \"losses\": ",
        objects<LossEntry>(entries),
        rebuilds == "[]" ? "" : cat(",\n  \"rebuilds\": ", rebuilds),
        events == "[]" ? "" : cat(",\n  \"events\": ", events),
        "\n}");
}

std::vector<HistoryEntry> last_moves(std::vector<HistoryEntry> entries, std::size_t count)
{
    std::size_t moves = 0;
    auto first = entries.end();
    while (first != entries.begin() && moves < count) {
        --first;
        moves += std::holds_alternative<MoveEntry>(*first) ? 1U : 0U;
    }
    if (moves == count) {
        entries.erase(entries.begin(), first);
    }
    return entries;
}

} // namespace mmm::model
