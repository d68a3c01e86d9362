// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/archive_outline.h"

#include "lib/tools/model/copies/archive_line.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

namespace {

enum class BackupIs { behind, there, ahead };

/// From `ahead` to `behind` as the archive goes on.
BackupIs backup_beside(const Transactions& backed_up, const Transactions& archived)
{
    if (!backed_up.covers(archived)) {
        return BackupIs::behind;
    }
    return archived.covers(backed_up) && is_same_position(archived, backed_up) ? BackupIs::there
                                                                               : BackupIs::ahead;
}

/// Adds all but the GTID sets of the piece that follows.
void extend_stretch(Piece& stretch, const Piece& next)
{
    stretch.until = next.until;
    stretch.count += next.count;
    stretch.file.bytes += next.file.bytes;
    for (const auto& run : next.runs) {
        extend_runs(stretch.runs, run);
    }
}

} // namespace

Landmarks::Landmarks(const std::vector<Backup>& backups, std::optional<std::int64_t> end)
    : end_time(end)
{
    for (const auto& backup : backups) {
        const auto position = backup.position.transactions.of_writers();
        positions.push_back({position, position.count_beyond({})});
    }
}

ArchiveOutline::ArchiveOutline(ArchiveIndex head, std::optional<Landmarks> landmarks)
    : index_(std::move(head))
    , landmarks_(std::move(landmarks))
{
    std::ranges::reverse(index_.pieces);
    for (const auto& piece : index_.pieces) {
        parents_.insert(piece.parent);
    }
}

Result<> ArchiveOutline::add_earlier(
    std::span<const ListedPiece> pieces, const std::set<std::uint64_t>& missing)
{
    // Empty for a piece that does more than lead to the next one.
    const auto kind_before =
        [&](const ListedPiece& listed, PieceLink next_link, std::string_view next_before) {
            const auto& piece = listed.piece;
            const bool leads_on = landmarks_ && piece.link == PieceLink::next &&
                                  next_link == PieceLink::next && listed.after == next_before &&
                                  !parents_.contains(piece.number);
            return !leads_on
                       ? std::nullopt
                       : std::optional(
                             Kind{
                                 !piece.file.name.empty(),
                                 missing.contains(piece.number),
                                 landmarks_->end_time && piece.since >= *landmarks_->end_time});
        };
    while (!pieces.empty() && !index_.pieces.empty()) {
        const auto& next = index_.pieces.back();
        auto first = pieces.size() - 1;
        const auto kind = kind_before(pieces[first], next.link, next.before.to_text());
        while (kind && first > 0 &&
               kind_before(pieces[first - 1], PieceLink::next, pieces[first].before) == kind) {
            --first;
        }
        if (kind) {
            RETURN_IF_ERROR(add_stretch(pieces.subspan(first), *kind));
        } else {
            auto piece = pieces[first].whole();
            RETURN_IF_ERROR(piece);
            put_first(std::move(*piece), std::nullopt);
        }
        pieces = pieces.first(first);
    }
    return {};
}

// NOLINTNEXTLINE(misc-no-recursion): each level has half of the pieces
Result<> ArchiveOutline::add_stretch(std::span<const ListedPiece> pieces, Kind kind)
{
    auto stretch =
        ListedPiece{pieces.front().piece, pieces.front().before, pieces.back().after}.whole();
    RETURN_IF_ERROR(stretch);
    const bool is_plain = has_no_backup(*stretch);
    if (!is_plain && pieces.size() > 1) {
        RETURN_IF_ERROR(add_stretch(pieces.subspan(pieces.size() / 2), kind));
        return add_stretch(pieces.first(pieces.size() / 2), kind);
    }
    for (const auto& listed : pieces.subspan(1)) {
        extend_stretch(*stretch, listed.piece);
    }
    put_first(std::move(*stretch), is_plain ? std::optional(kind) : std::nullopt);
    return {};
}

bool ArchiveOutline::has_no_backup(const Piece& stretch) const
{
    const auto before = stretch.before.of_writers();
    const auto after = stretch.after.of_writers();
    const auto added = after.ahead_of(before);
    const auto count_before = before.count_beyond({});
    const auto count_after = after.count_beyond({});
    return std::ranges::all_of(landmarks_->positions, [&](const Landmarks::Position& backup) {
        const auto& [position, count] = backup;
        // Most backups are far away, which shows without a look at the large sets.
        return count < count_before || (count > count_after && position.covers(added)) ||
               backup_beside(position, before) == backup_beside(position, after);
    });
}

void ArchiveOutline::put_first(Piece piece, std::optional<Kind> kind)
{
    parents_.insert(piece.parent);
    if (kind && kind == first_kind_) {
        auto& next = index_.pieces.back();
        extend_stretch(piece, next);
        piece.after = std::move(next.after);
        index_.pieces.pop_back();
    }
    index_.pieces.push_back(std::move(piece));
    first_kind_ = kind;
}

ArchiveIndex ArchiveOutline::finish() &&
{
    std::ranges::reverse(index_.pieces);
    return std::move(index_);
}

} // namespace mmm::model
