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

std::string page_path(const ArchiveIndex& page)
{
    return cat(
        page_folder(page_of(page.pieces.front().number)),
        "/index-",
        tls::digest_of(page.to_text()).substr(0, 16));
}

/// Errors: malformed_input for a file that is gone or damaged; others when nobody knows.
Result<ArchiveIndex> read_index_file(const Store& store, const std::string& path)
{
    const auto text = store.read_text(path);
    if (!text || !*text) {
        RETURN_IF_ERROR(text);
        return Error{Errc::malformed_input, cat(store.where(path), " is gone")};
    }
    const auto content = (*text)->substr(0, (*text)->rfind(seal_word));
    if (sealed(content) != **text) {
        return Error{Errc::malformed_input, cat(store.where(path), " is cut short or changed")};
    }
    auto index = ArchiveIndex::parse(content);
    return index ? index : std::move(index).error().during(store.where(path));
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

Result<Archive> read_archive_behind(
    const Store& store,
    ArchiveIndex head,
    const std::function<bool(const model::Piece&)>& is_enough)
{
    const auto first_kept = first_kept_piece(store);
    RETURN_IF_ERROR(first_kept);
    Archive archive{std::move(head)};
    auto& index = archive.index;
    auto& pieces = index.pieces;
    std::ranges::reverse(pieces);
    while (!index.earlier.empty() && !pieces.empty() && pieces.back().number > *first_kept &&
           !(is_enough && is_enough(pieces.back()))) {
        auto page = read_index_file(store, index.earlier);
        if (!page && page.error().code != Errc::malformed_input) {
            return std::move(page).error();
        }
        if (!page || page->pieces.empty() || page_path(*page) != index.earlier ||
            page->pieces.back().number + 1 != pieces.back().number) {
            archive.damage =
                page ? cat(store.where(index.earlier), " is not the file that was stored")
                     : page.error().message;
            break;
        }
        std::move(page->pieces.rbegin(), page->pieces.rend(), std::back_inserter(pieces));
        index.earlier = page->earlier;
    }
    while (pieces.size() > 1 && pieces.back().number < *first_kept) {
        pieces.pop_back();
    }
    std::ranges::reverse(pieces);
    return archive;
}

Result<Archive> read_archive(const Store& store)
{
    auto head = read_archive_head(store);
    if (!head || !*head) {
        RETURN_IF_ERROR(head);
        return Archive{};
    }
    return read_archive_behind(store, std::move(**head));
}

std::string new_piece_path(std::uint64_t number, const std::string& host)
{
    return cat(
        page_folder(page_of(number)), "/", with_zeros(number, 9), "-", host, "-", random_word(6));
}

Result<> add_piece(const Store& store, ArchiveIndex& head, model::Piece piece)
{
    if (!head.pieces.empty() && page_of(head.pieces.back().number) != page_of(piece.number)) {
        const ArchiveIndex page{
            .cluster = head.cluster, .earlier = head.earlier, .pieces = head.pieces};
        RETURN_IF_ERROR(store.write_text(page_path(page), sealed(page.to_text())));
        head.earlier = page_path(page);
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

Result<std::set<std::uint64_t>> find_missing_pieces(const Store& store, const ArchiveIndex& index)
{
    std::set<std::uint64_t> missing;
    std::string folder;
    std::vector<std::string> names;
    for (const auto& piece : index.pieces) {
        if (piece.file.name.empty()) {
            continue;
        }
        if (auto page = page_folder(page_of(piece.number)); page != folder) {
            folder = std::move(page);
            const auto listed = store.list(folder);
            if (!listed && store.has(folder).value_or(true)) {
                return listed.error();
            }
            names = listed.value_or({});
        }
        const auto whole =
            check_stored(store, {.name = piece.file.name, .bytes = piece.file.bytes});
        if (!whole || !contains(names, piece.file.name.substr(piece.file.name.rfind('/') + 1))) {
            missing.insert(piece.number);
        }
    }
    return missing;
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
