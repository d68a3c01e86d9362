// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/archive_files.h"

#include "lib/base/cat.h"
#include "lib/base/random_word.h"
#include "lib/base/text.h"
#include "lib/tools/adapters/tls/digest.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/copies/stored_stream.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <span>
#include <utility>

namespace mmm::copies {

namespace {

using model::ArchiveIndex;

constexpr std::uint64_t pieces_a_page = 256;
constexpr auto archive_folder = "logs";
constexpr std::array head_paths{"logs/index", "logs/index.copy"};
constexpr auto expired_path = "logs/expired";
constexpr std::string_view seal_word = "sha256=";

std::string with_zeros(std::uint64_t number, std::size_t digits)
{
    auto text = cat(number);
    return text.insert(0, digits - std::min(digits, text.size()), '0');
}

std::uint64_t page_of(std::uint64_t piece)
{
    return (piece - 1) / pieces_a_page;
}

std::string page_folder(std::uint64_t page)
{
    return cat(archive_folder, "/", with_zeros(page, 6));
}

std::string sealed(const std::string& text)
{
    return cat(text, seal_word, tls::digest_of(text), "\n");
}

std::string page_path(std::uint64_t first_piece, std::string_view digest)
{
    return cat(page_folder(page_of(first_piece)), "/index-", digest.substr(0, 16));
}

struct SealedText {
    std::string content;
    std::string digest;
};

/// Errors: malformed_input for a file that is gone or damaged; others when nobody knows.
Result<SealedText> read_sealed(const Store& store, const std::string& path)
{
    auto text = store.read_text(path);
    if (!text || !*text) {
        RETURN_IF_ERROR(text);
        return Error{Errc::malformed_input, cat(store.where(path), " is gone")};
    }
    auto& content = **text;
    const auto seal = content.substr(std::min(content.rfind(seal_word), content.size()));
    content.resize(content.size() - seal.size());
    auto digest = tls::digest_of(content);
    if (seal != cat(seal_word, digest, "\n")) {
        return Error{Errc::malformed_input, cat(store.where(path), " is cut short or changed")};
    }
    return SealedText{std::move(content), std::move(digest)};
}

/// Errors: those of read_sealed() and of the parser.
Result<ArchiveIndex> read_index_file(const Store& store, const std::string& path)
{
    const auto text = read_sealed(store, path);
    RETURN_IF_ERROR(text);
    auto index = ArchiveIndex::parse(text->content);
    return index ? std::move(index) : std::move(index).error().during(store.where(path));
}

Error wrong_page(const Store& store, const std::string& path)
{
    return {Errc::malformed_input, cat(store.where(path), " is not the file that was stored")};
}

/// `use` gets a page that has pieces. Errors: those of read_index_file() and of `use`.
Result<> with_page(
    const Store& store,
    const std::string& path,
    const std::function<Result<>(const model::IndexPage&)>& use)
{
    const auto text = read_sealed(store, path);
    RETURN_IF_ERROR(text);
    auto page = model::IndexPage::parse(text->content);
    if (!page) {
        return std::move(page).error().during(store.where(path));
    }
    const bool is_right =
        !page->pieces.empty() && page_path(page->pieces.front().piece.number, text->digest) == path;
    return is_right ? use(*page) : wrong_page(store, path);
}

/// Notes the pieces whose files are not there whole.
class FileSearch {
public:
    FileSearch(const Store& store, Archive& archive)
        : store_(store)
        , archive_(archive)
    {
    }

    Result<> look_for(const model::Piece& piece)
    {
        const auto& path = piece.file.name;
        if (path.empty()) {
            return {};
        }
        if (auto folder = page_folder(page_of(piece.number)); folder != folder_) {
            folder_ = std::move(folder);
            const auto listed = store_.list(folder_);
            if (!listed && store_.has(folder_).value_or(true)) {
                return listed.error();
            }
            names_ = listed.value_or({});
        }
        if (!check_stored(store_, {.name = path, .bytes = piece.file.bytes}) ||
            !contains(names_, path.substr(path.rfind('/') + 1))) {
            archive_.missing.insert(piece.number);
            archive_.missing_files.push_back(path);
        }
        return {};
    }

private:
    const Store& store_;
    Archive& archive_;
    std::string folder_;
    std::vector<std::string> names_; ///< in that folder
};

/// With large GTID sets a page is stored before its folder is full: each run rewrites the last one.
bool is_page_full(const ArchiveIndex& head, std::uint64_t next_piece)
{
    constexpr std::size_t most_bytes = 4U << 20U;
    const auto& pieces = head.pieces;
    return !pieces.empty() &&
           (page_of(pieces.back().number) != page_of(next_piece) ||
            pieces.size() * 2 * pieces.back().after.to_text().size() > most_bytes);
}

Result<std::uint64_t> first_kept_piece(const Store& store)
{
    const auto text = store.read_text(expired_path);
    RETURN_IF_ERROR(text);
    return parse_number<std::uint64_t>(trim(text->value_or(""))).value_or(0);
}

Result<> expire_in_page(const Store& store, std::uint64_t page, std::uint64_t first_kept)
{
    const auto folder = page_folder(page);
    if (page < page_of(first_kept)) {
        return store.remove_folder(folder);
    }
    const auto names =
        page == page_of(first_kept) ? store.list(folder) : std::vector<std::string>();
    RETURN_IF_ERROR(names);
    return for_each_step(*names, [&](const std::string& name) {
        const auto number = parse_number<std::uint64_t>(name.substr(0, name.find('-')));
        return number && *number < first_kept ? store.remove(cat(folder, "/", name)) : Result<>();
    });
}

} // namespace

Result<std::optional<ArchiveIndex>> read_archive_head(const Store& store)
{
    auto head = read_index_file(store, head_paths[0]);
    if (head || head.error().code != Errc::malformed_input) {
        RETURN_IF_ERROR(head);
        return std::optional(std::move(*head));
    }
    if (auto copy = read_index_file(store, head_paths[1])) {
        return std::optional(std::move(*copy));
    }
    const auto there = store.has(archive_folder);
    const auto names = there && *there ? store.list(archive_folder) : std::vector<std::string>();
    RETURN_IF_ERROR(there);
    RETURN_IF_ERROR(names);
    // The index is written before the first piece.
    const bool has_pieces = std::ranges::any_of(*names, [](const std::string& name) {
        return parse_number<std::uint64_t>(name).has_value();
    });
    if (!has_pieces) {
        return std::optional<ArchiveIndex>();
    }
    return Error{
        Errc::malformed_input,
        cat(head.error().message,
            ", and its spare copy is unusable too, so the archived logs cannot be restored; "
            "--version NAME restores a backup without logs. To start a new archive, move ",
            store.where(archive_folder),
            " away")};
}

Result<Archive>
read_archive_behind(const Store& store, ArchiveIndex head, const ArchiveQuestion& question)
{
    const auto first_kept = first_kept_piece(store);
    RETURN_IF_ERROR(first_kept);
    if (head.pieces.empty()) {
        return Archive{std::move(head)};
    }
    Archive archive;
    FileSearch search(store, archive);
    const auto look_for = [&](const model::Piece& piece) {
        return question.looks_for_files ? search.look_for(piece) : Result<>();
    };
    const auto goes_on_before = [&](const model::Piece& first) {
        return first.number > *first_kept && !(question.is_enough && question.is_enough(first));
    };
    auto path = goes_on_before(head.pieces.front()) ? head.earlier : "";
    auto first_read = head.pieces.front().number;
    const auto oldest = std::min(*first_kept, head.pieces.back().number);
    std::erase_if(head.pieces, [&](const model::Piece& piece) { return piece.number < oldest; });
    RETURN_IF_ERROR(for_each_step(head.pieces, look_for));
    model::ArchiveOutline outline(std::move(head), question.landmarks);
    const auto add_page = [&](const model::IndexPage& page) -> Result<> {
        const auto first = page.pieces.front().whole();
        if (!first || page.pieces.back().piece.number + 1 != first_read) {
            return wrong_page(store, path);
        }
        first_read = first->number;
        const auto kept = std::span(page.pieces).subspan(oldest - std::min(oldest, first_read));
        RETURN_IF_ERROR(
            for_each_step(kept, [&](const auto& listed) { return look_for(listed.piece); }));
        RETURN_IF_ERROR(outline.add_earlier(kept, archive.missing));
        archive.pages[first_read] =
            std::exchange(path, goes_on_before(*first) ? page.heading.earlier : "");
        return {};
    };
    while (!path.empty()) {
        if (const auto added = with_page(store, path, add_page); !added) {
            if (added.error().code != Errc::malformed_input) {
                return added.error();
            }
            archive.damage = added.error().message;
            break;
        }
    }
    std::ranges::sort(archive.missing_files);
    archive.index = std::move(outline).finish();
    return archive;
}

Result<Archive> read_archive(const Store& store, const ArchiveQuestion& question)
{
    auto head = read_archive_head(store);
    if (!head || !*head) {
        RETURN_IF_ERROR(head);
        return Archive{};
    }
    return read_archive_behind(store, std::move(**head), question);
}

Result<> for_each_piece(
    const Store& store,
    const IndexPages& pages,
    const model::Piece& stretch,
    const std::function<Result<bool>(const model::Piece&)>& take)
{
    if (stretch.count == 1) {
        RETURN_IF_ERROR(take(stretch));
        return {};
    }
    auto next = stretch.number;
    const auto end = stretch.number + stretch.count;
    const auto take_page = [&](const model::IndexPage& page) -> Result<> {
        for (const auto& listed : page.pieces) {
            if (listed.piece.number == next && next < end) {
                const auto piece = listed.whole();
                const auto goes_on = piece ? take(*piece) : piece.error();
                RETURN_IF_ERROR(goes_on);
                next = *goes_on ? next + 1 : end;
            }
        }
        return {};
    };
    for (auto page = std::prev(pages.upper_bound(next)); next < end && page != pages.end();
         ++page) {
        RETURN_IF_ERROR(with_page(store, page->second, take_page));
    }
    return {};
}

std::string new_piece_path(std::uint64_t number, const std::string& host)
{
    return cat(
        page_folder(page_of(number)), "/", with_zeros(number, 9), "-", host, "-", random_word(6));
}

Result<> add_piece(const Store& store, ArchiveIndex& head, model::Piece piece)
{
    if (is_page_full(head, piece.number)) {
        const auto text =
            ArchiveIndex{.cluster = head.cluster, .earlier = head.earlier, .pieces = head.pieces}
                .to_text();
        auto path = page_path(head.pieces.front().number, tls::digest_of(text));
        RETURN_IF_ERROR(store.write_text(path, sealed(text)));
        head.earlier = std::move(path);
        head.pieces.clear();
    }
    head.pieces.push_back(std::move(piece));
    return {};
}

Result<> write_archive_head(const Store& store, const ArchiveIndex& head)
{
    const auto text = sealed(head.to_text());
    return for_each_step(
        head_paths, [&](const char* path) { return store.write_text(path, text); });
}

Result<> expire_pieces(const Store& store, std::uint64_t first_kept)
{
    if (first_kept <= 1) {
        return {};
    }
    RETURN_IF_ERROR(store.write_text(expired_path, cat(first_kept, "\n")));
    const auto names = store.list(archive_folder);
    RETURN_IF_ERROR(names);
    return for_each_step(*names, [&](const std::string& name) {
        const auto page = parse_number<std::uint64_t>(name);
        return page ? expire_in_page(store, *page, first_kept) : Result<>();
    });
}

} // namespace mmm::copies
