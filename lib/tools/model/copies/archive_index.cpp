// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/archive_index.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/text.h"
#include "lib/base/text_fields.h"

#include <algorithm>
#include <array>
#include <utility>

namespace mmm::model {

namespace {

constexpr std::array<std::string_view, 3> piece_link_words{"next", "fresh", "restored"};

/// The fields of a line, of which none may be missing.
class IndexLine {
public:
    explicit IndexLine(std::string_view line)
        : fields_(fields_in(line))
    {
    }

    std::string_view encoded(std::string_view name)
    {
        const auto found = find_field(fields_, name);
        is_whole_ = is_whole_ && found;
        return found.value_or("");
    }

    std::string text(std::string_view name) { return decode_field(encoded(name)); }

    template<typename Number>
    void read(std::string_view name, Number& number)
    {
        const auto parsed = parse_number<Number>(text(name));
        is_whole_ = is_whole_ && parsed;
        number = parsed.value_or(0);
    }

    void read(std::string_view name, Transactions& transactions)
    {
        const auto parsed = Transactions::parse(text(name));
        is_whole_ = is_whole_ && parsed;
        transactions = parsed.value_or({});
    }

    /// "0-1-101..105,0-2-106"
    void read(std::string_view name, std::vector<GtidRange>& runs)
    {
        for (const auto& run : split(text(name), ",")) {
            auto words = split(run, "-.");
            words.resize(std::max<std::size_t>(words.size(), 3));
            const auto domain = parse_number<std::uint32_t>(words[0]);
            const auto server = parse_number<std::uint32_t>(words[1]);
            const auto first = parse_number<std::uint64_t>(words[2]);
            const auto last = parse_number<std::uint64_t>(words.back());
            is_whole_ = is_whole_ && domain && server && first && last && *first <= *last;
            runs.push_back(
                {domain.value_or(0), server.value_or(0), first.value_or(0), last.value_or(0)});
        }
    }

    [[nodiscard]] bool is_whole() const { return is_whole_; }

private:
    Fields fields_;
    bool is_whole_ = true;
};

std::string index_line(const std::vector<std::pair<std::string_view, std::string>>& fields)
{
    std::string line;
    for (const auto& [name, value] : fields) {
        line += cat(line.empty() ? "" : ";", name, "=", encode_field(value));
    }
    return line;
}

std::string line_of_piece(const Piece& piece)
{
    return index_line(
        {{"piece", cat(piece.number)},
         {"link", std::string(piece_link_words.at(static_cast<std::size_t>(piece.link)))},
         {"parent", cat(piece.parent)},
         {"since", cat(piece.since)},
         {"until", cat(piece.until)},
         {"before", piece.before.to_text()},
         {"after", piece.after.to_text()},
         {"runs", to_text(piece.runs)},
         {"file", piece.file.name},
         {"compression", piece.file.compression},
         {"encrypted", piece.file.is_encrypted ? "1" : "0"},
         {"bytes", cat(piece.file.bytes)},
         {"sha256", piece.file.sha256}});
}

std::optional<ListedPiece> piece_in(std::string_view text)
{
    IndexLine line(text);
    Piece piece;
    const auto link = std::ranges::find(piece_link_words, line.text("link"));
    piece.link = static_cast<PieceLink>(link - piece_link_words.begin());
    line.read("piece", piece.number);
    line.read("parent", piece.parent);
    line.read("since", piece.since);
    line.read("until", piece.until);
    const auto before = line.encoded("before");
    const auto after = line.encoded("after");
    line.read("runs", piece.runs);
    piece.file.name = line.text("file");
    piece.file.compression = line.text("compression");
    piece.file.is_encrypted = line.text("encrypted") == "1";
    line.read("bytes", piece.file.bytes);
    piece.file.sha256 = line.text("sha256");
    const bool is_good =
        line.is_whole() && link != piece_link_words.end() && piece.parent < piece.number;
    return is_good ? std::optional(ListedPiece{std::move(piece), before, after}) : std::nullopt;
}

/// Takes the next line that is not empty from the text; an empty one at its end.
std::string_view take_index_line(std::string_view& text)
{
    text.remove_prefix(std::min(text.find_first_not_of('\n'), text.size()));
    const auto line = text.substr(0, text.find('\n'));
    text.remove_prefix(line.size());
    return line;
}

} // namespace

std::string ArchiveIndex::to_text() const
{
    auto text = index_line(
        {{"format", "1"},
         {"cluster", cluster},
         {"until", cat(until)},
         {"earlier", earlier},
         {"log", bookmark.file},
         {"offset", cat(bookmark.offset)},
         {"lacks_since", cat(lacks_since)},
         {"restored_at", cat(restored_at)}});
    for (const auto& piece : pieces) {
        text += cat("\n", line_of_piece(piece));
    }
    return text + "\n";
}

Result<Piece> ListedPiece::whole() const
{
    auto first = Transactions::parse(decode_field(before));
    auto last = Transactions::parse(decode_field(after));
    if (!first || !last) {
        return Error{Errc::malformed_input, cat("the line of piece ", piece.number, " is damaged")};
    }
    auto made = piece;
    made.before = std::move(*first);
    made.after = std::move(*last);
    return made;
}

Result<ArchiveIndex> ArchiveIndex::parse(std::string_view text)
{
    auto page = IndexPage::parse(text);
    RETURN_IF_ERROR(page);
    for (const auto& listed : page->pieces) {
        auto piece = listed.whole();
        RETURN_IF_ERROR(piece);
        page->heading.pieces.push_back(std::move(*piece));
    }
    return std::move(page->heading);
}

Result<IndexPage> IndexPage::parse(std::string_view text)
{
    IndexLine first(take_index_line(text));
    if (first.text("format") != "1" && first.is_whole()) {
        return Error{Errc::unsupported, "a later version of mmm-ha has written it"};
    }
    ArchiveIndex index{.cluster = first.text("cluster"), .earlier = first.text("earlier")};
    index.bookmark.file = first.text("log");
    first.read("until", index.until);
    first.read("offset", index.bookmark.offset);
    first.read("lacks_since", index.lacks_since);
    first.read("restored_at", index.restored_at);
    if (!first.is_whole()) {
        return Error{Errc::malformed_input, "line 1 is damaged"};
    }
    IndexPage page{std::move(index)};
    auto& pieces = page.pieces;
    for (auto line = take_index_line(text); !line.empty(); line = take_index_line(text)) {
        auto listed = piece_in(line);
        if (!listed ||
            (!pieces.empty() && listed->piece.number != pieces.back().piece.number + 1)) {
            return Error{Errc::malformed_input, cat("line ", pieces.size() + 2, " is damaged")};
        }
        pieces.push_back(std::move(*listed));
    }
    return page;
}

std::string RestoreNote::to_text() const
{
    return index_line({{"at", cat(at)}, {"position", position.to_text()}, {"piece", cat(piece)}});
}

Result<RestoreNote> RestoreNote::parse(std::string_view text)
{
    IndexLine line(text);
    RestoreNote note;
    line.read("at", note.at);
    line.read("position", note.position);
    line.read("piece", note.piece);
    if (!line.is_whole()) {
        return Error{
            Errc::malformed_input, cat("\"", text, "\" is not a valid record of a restore")};
    }
    return note;
}

void extend_runs(std::vector<GtidRange>& runs, const GtidRange& one)
{
    const auto last = std::ranges::find(runs.rbegin(), runs.rend(), one.domain, &GtidRange::domain);
    if (last != runs.rend() && last->server == one.server && last->last + 1 == one.first) {
        last->last = one.last;
    } else {
        runs.push_back(one);
    }
}

} // namespace mmm::model
