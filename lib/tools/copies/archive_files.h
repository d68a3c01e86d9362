// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The archive of binary logs as files of a store, in its folder "logs":
//     index, index.copy      the last pieces; rewritten by each run, one file after the other
//     expired                the number of the first piece that is kept
//     PAGE/NUMBER-HOST-WORD  a piece: a binary log of its own
//     PAGE/index-CHECKSUM    the index of a page that is full
// No file is changed but the first three, and these only to what is complete in itself. So hosts
// need no lock: when two write at once, one's index counts, and the next run goes on from there.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/store.h"
#include "lib/tools/model/copies/archive_index.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>

namespace mmm::copies {

struct Archive {
    model::ArchiveIndex index;
    /// Why the pieces before these are not known; empty when they have expired, or were not wanted.
    std::string damage = {};
};

/// The last pieces; nothing when the store has no archive. Errors: those of the store;
/// malformed_input, with the file's name, when the index is gone or damaged.
Result<std::optional<model::ArchiveIndex>> read_archive_head(const Store& store);

/// With the pieces before these, until `is_enough` holds for the first. Errors: those of the store.
Result<Archive> read_archive_behind(
    const Store& store,
    model::ArchiveIndex head,
    const std::function<bool(const model::Piece&)>& is_enough = {});

/// All of it; without a piece when the store has no archive. Errors: those of the above.
Result<Archive> read_archive(const Store& store);

/// A path that no other piece has.
std::string new_piece_path(std::uint64_t number, const std::string& host);

/// Adds the next piece to the last ones, which may go into the store for that.
Result<> add_piece(const Store& store, model::ArchiveIndex& head, model::Piece piece);

Result<> write_archive_head(const Store& store, const model::ArchiveIndex& head);

/// The numbers of the pieces whose files are gone, or in a directory of another size.
Result<std::set<std::uint64_t>>
find_missing_pieces(const Store& store, const model::ArchiveIndex& index);

/// Removes the pieces before this one.
Result<> expire_pieces(const Store& store, std::uint64_t first_kept);

} // namespace mmm::copies
