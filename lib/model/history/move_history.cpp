// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/history/move_history.h"

#include "lib/base/cat.h"
#include "lib/base/percent_text.h"
#include "lib/base/text.h"

#include <algorithm>
#include <array>
#include <functional>
#include <map>

namespace mmm::model {

namespace {

constexpr std::array kinds{MoveKind::first, MoveKind::planned, MoveKind::failover};
constexpr std::array fates{LossEntry::Fate::rolled_back, LossEntry::Fate::quarantined};

bool must_be_encoded(char c)
{
    const auto byte = static_cast<unsigned char>(c);
    return byte <= 0x20 || byte == 0x7f || c == '%' || c == '=' || c == '"' || c == '&' ||
           c == '<' || c == '>' || c == ';';
}

std::string encode(std::string_view text)
{
    return percent_encode(text, must_be_encoded);
}

class LinePrinter {
public:
    explicit LinePrinter(std::string_view kind)
        : line_(kind)
    {
    }

    LinePrinter& field(std::string_view name, std::string_view value)
    {
        if (!value.empty()) {
            line_ += cat(" ", encode(name), "=", encode(value));
        }
        return *this;
    }

    LinePrinter& field(std::string_view name, const std::vector<std::string>& values)
    {
        for (const auto& value : values) {
            field(name, value);
        }
        return *this;
    }

    LinePrinter& fields(const UnknownFields& unknown)
    {
        for (const auto& [name, value] : unknown) {
            line_ += cat(" ", encode(name), "=", encode(value));
        }
        return *this;
    }

    [[nodiscard]] std::string take() && { return std::move(line_); }

private:
    std::string line_;
};

/// The fields of a line in turn; each is taken once, and what is left is unknown.
class LineReader {
public:
    explicit LineReader(std::string_view line)
    {
        auto words = split(line, " ");
        kind_ = words.empty() ? "" : words.front();
        fields_.reserve(words.size());
        for (std::size_t i = 1; i < words.size(); ++i) {
            const std::string_view word = words[i];
            const auto equals = word.find('=');
            const auto value = equals == std::string_view::npos ? "" : word.substr(equals + 1);
            fields_.push_back({percent_decode(word.substr(0, equals)), percent_decode(value)});
        }
    }

    [[nodiscard]] const std::string& kind() const { return kind_; }

    std::vector<std::string> take_all(std::string_view name)
    {
        std::vector<std::string> values;
        for (auto& field : fields_) {
            const bool is_wanted = field.name == name && !std::exchange(field.is_taken, true);
            if (is_wanted && !field.value.empty()) { // none is written
                values.push_back(std::move(field.value));
            }
        }
        return values;
    }

    std::string take(std::string_view name)
    {
        auto values = take_all(name);
        return values.empty() ? std::string{} : std::move(values.front());
    }

    template<std::integral Number>
    std::optional<Number> take_number(std::string_view name)
    {
        return parse_number<Number>(take(name));
    }

    [[nodiscard]] UnknownFields rest() &&
    {
        UnknownFields left;
        for (auto& field : fields_) {
            if (!field.is_taken) {
                left.emplace_back(std::move(field.name), std::move(field.value));
            }
        }
        return left;
    }

private:
    struct Field {
        std::string name;
        std::string value;
        bool is_taken = false;
    };

    std::string kind_;
    std::vector<Field> fields_;
};

Error unreadable(std::string_view kind, std::string_view name)
{
    return Error{
        Errc::malformed_input,
        cat("a \"", kind, "\" line of the history has no usable \"", name, "\"")};
}

template<typename Values>
auto named(const Values& values, std::string_view text)
{
    const auto found =
        std::ranges::find_if(values, [text](auto value) { return to_text(value) == text; });
    return found == values.end() ? std::nullopt : std::optional(*found);
}

std::string print(const MoveEntry& move)
{
    LinePrinter line("move");
    line.field("number", cat(move.number)).field("time", cat(move.time_ms));
    line.field("kind", to_text(move.kind)).field("who", move.who);
    line.field("from", move.from).field("to", move.to);
    // The line has to fit into a node attribute, which has no room for a very large set twice.
    constexpr std::size_t large_set = 16384;
    const bool is_told_once = move.closed_at.size() > large_set && move.closed_at == move.opened_at;
    line.field("closed", is_told_once ? "" : move.closed_at).field("opened", move.opened_at);
    line.field("closed_as_opened", is_told_once ? "1" : "");
    line.field("interruption", move.interruption_ms ? cat(*move.interruption_ms) : "");
    line.field("loss", move.possible_loss).field("override", move.overrides);
    line.field("settled", move.settled);
    line.field("unfinished", move.is_unfinished ? "1" : "");
    if (const auto& outage = move.outage) {
        line.field("detection", cat(outage->detection_ms))
            .field("fencing", cat(outage->fencing_ms))
            .field("promotion", cat(outage->promotion_ms));
    }
    return std::move(line.fields(move.unknown)).take();
}

std::string print(const LossEntry& loss)
{
    LinePrinter line("loss");
    line.field("time", cat(loss.time_ms)).field("host", loss.host);
    line.field("transactions", loss.transactions).field("count", cat(loss.count));
    line.field("fate", to_text(loss.fate)).field("archive", loss.archive);
    line.field("term", loss.term == 0 ? "" : cat(loss.term));
    return std::move(line.fields(loss.unknown)).take();
}

std::string print(const RebuildEntry& rebuild)
{
    LinePrinter line("rebuild");
    line.field("time", cat(rebuild.time_ms))
        .field("host", rebuild.host)
        .field("from", rebuild.from);
    line.field("cause", rebuild.cause).field("kept", rebuild.kept);
    return std::move(line.fields(rebuild.unknown)).take();
}

std::string print(const EventEntry& event)
{
    LinePrinter line("event");
    line.field("time", cat(event.time_ms)).field("host", event.host).field("text", event.text);
    return std::move(line.field("stops", event.stops_writes ? "1" : "")).take();
}

Result<HistoryEntry> parse_event(LineReader line)
{
    const auto time = line.take_number<std::int64_t>("time");
    if (!time) {
        return unreadable("event", "time");
    }
    return HistoryEntry{
        EventEntry{*time, line.take("host"), line.take("text"), line.take("stops") == "1"}};
}

Result<HistoryEntry> parse_rebuild(LineReader line)
{
    const auto time = line.take_number<std::int64_t>("time");
    RebuildEntry rebuild{
        time.value_or(0),
        line.take("host"),
        line.take("from"),
        line.take("cause"),
        line.take("kept")};
    if (!time || rebuild.host.empty()) {
        return unreadable("rebuild", time ? "host" : "time");
    }
    rebuild.unknown = std::move(line).rest();
    return HistoryEntry{std::move(rebuild)};
}

Result<HistoryEntry> parse_move(LineReader line)
{
    const auto number = line.take_number<std::uint64_t>("number");
    const auto time = line.take_number<std::int64_t>("time");
    const auto kind = named(kinds, line.take("kind"));
    MoveEntry move;
    move.to = line.take("to");
    if (!number || !time || !kind || move.to.empty()) {
        return unreadable("move", !number ? "number" : !time ? "time" : !kind ? "kind" : "to");
    }
    move.number = *number;
    move.time_ms = *time;
    move.kind = *kind;
    move.who = line.take("who");
    move.from = line.take("from");
    move.closed_at = line.take("closed");
    move.opened_at = line.take("opened");
    if (line.take("closed_as_opened") == "1") {
        move.closed_at = move.opened_at;
    }
    move.interruption_ms = line.take_number<std::int64_t>("interruption");
    move.possible_loss = line.take_all("loss");
    move.overrides = line.take_all("override");
    move.settled = line.take("settled");
    move.is_unfinished = line.take("unfinished") == "1";
    const auto detection = line.take_number<std::int32_t>("detection");
    const auto fencing = line.take_number<std::int32_t>("fencing");
    const auto promotion = line.take_number<std::int32_t>("promotion");
    if (detection && fencing && promotion) {
        move.outage = Outage{*detection, *fencing, *promotion};
    }
    move.unknown = std::move(line).rest();
    return HistoryEntry{std::move(move)};
}

Result<HistoryEntry> parse_loss(LineReader line)
{
    const auto time = line.take_number<std::int64_t>("time");
    const auto fate = named(fates, line.take("fate"));
    LossEntry loss;
    loss.host = line.take("host");
    if (!time || !fate || loss.host.empty()) {
        return unreadable("loss", !time ? "time" : !fate ? "fate" : "host");
    }
    loss.time_ms = *time;
    loss.fate = *fate;
    loss.transactions = line.take("transactions");
    loss.count = line.take_number<std::uint64_t>("count").value_or(0);
    loss.archive = line.take("archive");
    loss.term = line.take_number<std::uint64_t>("term").value_or(0);
    loss.unknown = std::move(line).rest();
    return HistoryEntry{std::move(loss)};
}

/// A number alone does not tell: that of a writer which was lost before the cluster had noted it is
/// given again.
bool is_same_move(const MoveEntry& one, const MoveEntry& other)
{
    return one.number == other.number && one.to == other.to && one.time_ms == other.time_ms;
}

/// By the numbers, since clocks differ. But a cluster that is set up anew counts from 1 again: a
/// move that is a day younger than the other one is of such a cluster, and so is a first move
/// unless the history begins with the second.
bool is_earlier_move(const HistoryEntry& entry, const HistoryEntry& than, bool is_oldest)
{
    const auto* move = std::get_if<MoveEntry>(&entry);
    const auto* other = std::get_if<MoveEntry>(&than);
    if (move == nullptr || other == nullptr || move->number > other->number) {
        return false;
    }
    constexpr std::int64_t day_ms = 86400000;
    const bool is_counted_on =
        move->number < other->number &&
        (move->kind != MoveKind::first || (is_oldest && other->number == 2)) &&
        move->to == other->from && move->time_ms < other->time_ms + day_ms;
    return is_counted_on || move->time_ms < other->time_ms;
}

bool is_the_same(const HistoryEntry& a, const HistoryEntry& b)
{
    if (const auto *move = std::get_if<MoveEntry>(&a), *other = std::get_if<MoveEntry>(&b);
        move != nullptr && other != nullptr) {
        return is_same_move(*move, *other);
    }
    if (std::holds_alternative<RebuildEntry>(a) || std::holds_alternative<EventEntry>(a)) {
        return a == b;
    }
    const auto *loss = std::get_if<LossEntry>(&a), *other = std::get_if<LossEntry>(&b);
    return loss != nullptr && other != nullptr && loss->host == other->host &&
           loss->transactions == other->transactions && loss->fate == other->fate;
}

/// A move that is told once more may know more. But not when it has been finished, or its loss
/// settled since.
bool replaces(const HistoryEntry& entry, const std::string& line)
{
    const auto* move = std::get_if<MoveEntry>(&entry);
    const auto kept = parse_entry(line);
    const auto* other = kept ? std::get_if<MoveEntry>(&*kept) : nullptr;
    const bool was_settled =
        move != nullptr && other != nullptr && move->settled.empty() && !other->settled.empty();
    const bool was_finished =
        move != nullptr && other != nullptr && move->is_unfinished && !other->is_unfinished;
    return move != nullptr && !was_settled && !was_finished;
}

/// Committed transactions may have been confirmed, whatever was known at the failover.
void correct_by_loss(MoveEntry& move, const LossEntry& loss)
{
    if (loss.fate == LossEntry::Fate::quarantined && move.possible_loss.empty() &&
        move.overrides.empty() && move.settled.empty()) {
        move.possible_loss.push_back(
            cat(loss.host,
                " came back with committed transactions that ",
                move.to,
                " lacks, and clients may have been told of them: ",
                loss.transactions));
    }
}

/// A returning host finds its loss before it hears of the failover, and the others may have seen
/// further moves by then. Only the latest run of numbers counts: a restored cluster begins anew.
void attach_losses(std::vector<std::string>& lines)
{
    std::map<std::uint64_t, std::size_t> line_of_move;
    std::vector<std::pair<std::size_t, LossEntry>> losses;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const auto entry = parse_entry(lines[i]);
        if (const auto* move = entry ? std::get_if<MoveEntry>(&*entry) : nullptr) {
            if (line_of_move.lower_bound(move->number) != line_of_move.end()) {
                line_of_move.clear();
                losses.clear();
            }
            line_of_move[move->number] = i;
        } else if (
            const auto* loss = entry ? std::get_if<LossEntry>(&*entry) : nullptr;
            loss != nullptr && loss->term != 0) {
            losses.emplace_back(i, *loss);
        }
    }
    std::vector<std::string> attached(lines.size());
    for (const auto& [at, loss] : losses) {
        const auto next = line_of_move.upper_bound(loss.term);
        if (next == line_of_move.end()) {
            continue;
        }
        if (auto move = std::get<MoveEntry>(*parse_entry(lines[next->second]));
            move.from == loss.host) {
            correct_by_loss(move, loss);
            lines[next->second] = print(move);
            attached[next->second] += cat("\n", std::exchange(lines[at], {}));
        }
    }
    std::ranges::transform(lines, attached, lines.begin(), std::plus());
    lines = split(join(lines, "\n"), "\n");
}

/// Whole lines; the last one counts without its line break if it can be read.
std::vector<std::string> whole_lines(std::string_view text)
{
    auto lines = split(text, "\n");
    if (!lines.empty() && !text.ends_with('\n') && !parse_entry(lines.back())) {
        lines.pop_back();
    }
    return lines;
}

} // namespace

std::string_view to_text(MoveKind kind)
{
    switch (kind) {
    case MoveKind::first:
        return "first";
    case MoveKind::planned:
        return "planned";
    case MoveKind::failover:
        return "failover";
    }
    return "";
}

std::string_view to_text(LossEntry::Fate fate)
{
    return fate == LossEntry::Fate::rolled_back ? "rolled-back" : "quarantined";
}

std::string print_entry(const HistoryEntry& entry)
{
    return std::visit([](const auto& each) { return print(each); }, entry);
}

Result<HistoryEntry> parse_entry(std::string_view line)
{
    LineReader reader(line);
    if (reader.kind() == "move") {
        return parse_move(std::move(reader));
    }
    if (reader.kind() == "rebuild") {
        return parse_rebuild(std::move(reader));
    }
    if (reader.kind() == "event") {
        return parse_event(std::move(reader));
    }
    if (reader.kind() == "loss") {
        return parse_loss(std::move(reader));
    }
    return Error{
        Errc::malformed_input,
        cat("a line of the history is of an unknown kind (\"", reader.kind(), "\")")};
}

std::string add_to_history(std::string_view text, const HistoryEntry& entry, std::size_t limit)
{
    const auto is_event = [](const std::string& line) { return line.starts_with("event "); };
    auto lines = whole_lines(text);
    auto place = lines.end(); // two processes can add their moves in either order
    auto same = lines.begin();
    for (; same != lines.end(); ++same) {
        const auto other = parse_entry(*same);
        if (other && is_the_same(*other, entry)) {
            break;
        }
        if (other && place == lines.end() &&
            is_earlier_move(entry, *other, std::all_of(lines.begin(), same, is_event))) {
            place = same;
        }
    }
    if (same == lines.end()) {
        lines.insert(place, print_entry(entry));
    } else if (replaces(entry, *same)) {
        *same = print_entry(entry);
    }
    attach_losses(lines);
    // Events must not push the moves out.
    if (std::cmp_greater(std::ranges::count_if(lines, is_event), limit / 2)) {
        lines.erase(std::ranges::find_if(lines, is_event));
    }
    if (lines.size() > limit) {
        lines.erase(lines.begin(), lines.end() - static_cast<std::ptrdiff_t>(limit));
    }
    return join(lines, "\n") + "\n";
}

std::optional<MoveEntry>
settled_move(const std::vector<HistoryEntry>& history, const std::string& host, std::uint64_t own)
{
    for (const auto& entry : history) {
        const auto* move = std::get_if<MoveEntry>(&entry);
        if (move != nullptr && move->number == own + 1 && move->from == host &&
            !move->possible_loss.empty()) {
            auto settled = *move;
            settled.possible_loss.clear();
            settled.settled =
                cat(host,
                    " came back with all that it had written to its binary log, and none of these "
                    "transactions is missing");
            return settled;
        }
    }
    return std::nullopt;
}

std::string writer_before(const MoveEntry& move, const std::vector<HistoryEntry>& history)
{
    const MoveEntry* last = nullptr;
    for (const auto& entry : history) {
        if (const auto* earlier = std::get_if<MoveEntry>(&entry);
            earlier != nullptr && !is_same_move(move, *earlier)) {
            last = earlier;
        }
    }
    if (last != nullptr && last->number + 1 == move.number && last->to == move.to) {
        return move.to; // the writer's own history may lack that term
    }
    const bool follows_untold_term =
        move.from == move.to && last != nullptr && last->number + 1 < move.number;
    return follows_untold_term ? last->to : move.from;
}

bool has_move(const std::vector<HistoryEntry>& history, const MoveEntry& move)
{
    return std::ranges::any_of(history, [&move](const HistoryEntry& entry) {
        const auto* other = std::get_if<MoveEntry>(&entry);
        return other != nullptr && is_same_move(move, *other);
    });
}

bool is_new_move(
    const std::vector<HistoryEntry>& history, std::uint64_t number, std::int64_t time_ms)
{
    return std::ranges::all_of(history, [&](const HistoryEntry& entry) {
        const auto* move = std::get_if<MoveEntry>(&entry);
        return move == nullptr || number > move->number || time_ms > move->time_ms;
    });
}

std::vector<HistoryEntry> parse_history(std::string_view text)
{
    std::vector<HistoryEntry> entries;
    for (const auto& line : whole_lines(text)) {
        if (auto entry = parse_entry(line)) {
            entries.push_back(std::move(*entry));
        }
    }
    return entries;
}

} // namespace mmm::model
