// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The index of the archive of binary logs: which piece has which transactions, and how each goes on
// from those before. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/gtid/transactions.h"
#include "lib/tools/model/copies/stored_file.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

enum class PieceLink {
    next,    ///< goes on from the piece before; what that has beyond `before` is withdrawn
    fresh,   ///< nothing leads here: the archive begins, or has a hole
    restored ///< the cluster was restored to `before`, which is in the piece `parent`
};

/// Transactions that follow each other in the log of a writer. One without a file has none, and
/// only says how the archive goes on.
struct Piece {
    std::uint64_t number = 0; ///< from 1 on
    PieceLink link = PieceLink::next;
    std::uint64_t parent = 0; ///< of PieceLink::restored; 0: no piece was needed
    /// Its transactions were committed between these seconds since the epoch. With
    /// PieceLink::restored: up to when the archive had got, and when the cluster was restored.
    std::int64_t since = 0;
    std::int64_t until = 0;
    Transactions before = {};
    Transactions after = {};
    /// Of MariaDB, whose positions do not tell who wrote what between them.
    std::vector<GtidRange> runs = {};
    StoredFile file = {};
    /// In an outline (archive_outline.h) it may stand for so many pieces, from `number` on. `file`
    /// then has the bytes of all, and names one of them.
    std::uint64_t count = 1;

    bool operator==(const Piece&) const = default;
};

/// Where the last run has stopped reading.
struct LogBookmark {
    std::string file = {}; ///< tells the file from those of the same name, here and elsewhere
    std::uint64_t offset = 0;

    bool operator==(const LogBookmark&) const = default;
};

/// The last pieces, or all of them.
struct ArchiveIndex {
    std::string cluster = {}; ///< the mark of the cluster whose logs these are
    std::int64_t until = 0;   ///< all that was committed before this second is archived
    std::string earlier = {}; ///< the stored page of the index with the pieces before these
    LogBookmark bookmark = {};
    /// Since when the writer has found that its log lacks what comes next; 0: it does not.
    std::int64_t lacks_since = 0;
    std::int64_t restored_at = 0; ///< the last restore that the index knows of
    std::vector<Piece> pieces = {};

    /// A line for the archive, then one for each piece.
    [[nodiscard]] std::string to_text() const;

    /// Errors: malformed_input; unsupported for the index of a later version.
    static Result<ArchiveIndex> parse(std::string_view text);

    bool operator==(const ArchiveIndex&) const = default;
};

/// A line of the index whose GTID sets, which are nearly all of it, are still text.
struct ListedPiece {
    Piece piece; ///< without `before` and `after`
    std::string_view before;
    std::string_view after;

    /// Errors: malformed_input.
    [[nodiscard]] Result<Piece> whole() const;
};

/// A file of the index. It points into the text, which has to outlive it.
struct IndexPage {
    ArchiveIndex heading; ///< without pieces
    std::vector<ListedPiece> pieces = {};

    /// Errors: those of ArchiveIndex::parse().
    static Result<IndexPage> parse(std::string_view text);
};

/// What a restore of the cluster leaves in the cluster's configuration, for the archive.
struct RestoreNote {
    std::int64_t at = 0;
    Transactions position = {};
    std::uint64_t piece = 0; ///< the last one that was replayed; 0 for none

    [[nodiscard]] std::string to_text() const;

    /// Errors: malformed_input.
    static Result<RestoreNote> parse(std::string_view text);
};

/// Adds a transaction of MariaDB to the runs of a piece.
void extend_runs(std::vector<GtidRange>& runs, const GtidRange& one);

} // namespace mmm::model
