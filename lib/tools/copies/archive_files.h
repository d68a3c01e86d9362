// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The archive of binary logs as files of a store, in its folder "logs":
//     index, index.copy      the last pieces; rewritten by each run, one file after the other
//     expired                the number of the first piece that is kept
//     PAGE/NUMBER-HOST-WORD  a piece: a binary log of its own
//     PAGE/index-CHECKSUM    the index of a page that is full, or of a part of it
// No file is changed but the first three, and these only to what is complete in itself. So hosts
// need no lock: when two write at once, one's index counts, and the next run goes on from there.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/store.h"
#include "lib/tools/model/copies/archive_outline.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace mmm::copies {

/// The files of the index but the last one, by the number of their first piece.
using IndexPages = std::map<std::uint64_t, std::string>;

struct Archive {
    model::ArchiveIndex index; ///< an outline
    /// Why the pieces before these are not known; empty when they have expired, or were not wanted.
    std::string damage = {};
    IndexPages pages = {};
    /// The pieces whose files are gone, or in a directory of another size; and these files.
    std::set<std::uint64_t> missing = {};
    std::vector<std::string> missing_files = {};
};

struct ArchiveQuestion {
    /// Empty: all pieces stay apart, which only a few pages may.
    std::optional<model::Landmarks> landmarks;
    bool looks_for_files = false; ///< for Archive::missing
    /// Asked of the first piece of each page; true if no earlier page is needed.
    std::function<bool(const model::Piece&)> is_enough = {};
};

/// The last pieces; nothing when the store has no archive. Errors: those of the store;
/// malformed_input, with the file's name, when the index is gone or damaged.
Result<std::optional<model::ArchiveIndex>> read_archive_head(const Store& store);

/// With the pieces before these, page by page. Errors: those of the store.
Result<Archive>
read_archive_behind(const Store& store, model::ArchiveIndex head, const ArchiveQuestion& question);

/// All of it; without a piece when the store has no archive. Errors: those of the above.
Result<Archive> read_archive(const Store& store, const ArchiveQuestion& question);

/// Calls `take` with each piece for which one of an outline stands, until it returns false. Errors:
/// those of `take` and of the store; malformed_input for a page that is gone or damaged.
Result<> for_each_piece(
    const Store& store,
    const IndexPages& pages,
    const model::Piece& stretch,
    const std::function<Result<bool>(const model::Piece&)>& take);

/// A path that no other piece has.
std::string new_piece_path(std::uint64_t number, const std::string& host);

/// Adds the next piece to the last ones, which may go into the store for that.
Result<> add_piece(const Store& store, model::ArchiveIndex& head, model::Piece piece);

Result<> write_archive_head(const Store& store, const model::ArchiveIndex& head);

/// Removes the pieces before this one.
Result<> expire_pieces(const Store& store, std::uint64_t first_kept);

} // namespace mmm::copies
