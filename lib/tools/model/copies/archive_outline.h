// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The index of an archive in little memory. Weeks of pieces mostly just follow each other, so one
// Piece stands for each such stretch. Pieces stay apart wherever a plan could tell the difference:
// restore_plan.h gives the same answers for the outline as for the whole index. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/model/copies/archive_index.h"
#include "lib/tools/model/copies/backup_set.h"

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <vector>

namespace mmm::model {

/// What the outline will be asked about.
struct Landmarks {
    explicit Landmarks(const std::vector<Backup>& backups, std::optional<std::int64_t> end = {});

    struct Position {
        Transactions transactions;
        std::uint64_t count = 0;
    };

    std::vector<Position> positions;      ///< of the backups, as far as writers wrote them
    std::optional<std::int64_t> end_time; ///< of a restore
};

class ArchiveOutline {
public:
    /// The pieces of `head` stay as they are. Without landmarks all others do too.
    ArchiveOutline(ArchiveIndex head, std::optional<Landmarks> landmarks);

    /// Adds the pieces right before those that it has. `missing` has the numbers of those whose
    /// files are gone. Errors: malformed_input.
    Result<>
    add_earlier(std::span<const ListedPiece> pieces, const std::set<std::uint64_t>& missing);

    [[nodiscard]] ArchiveIndex finish() &&;

private:
    /// The pieces of a stretch are alike in this.
    struct Kind {
        bool has_file = false;
        bool is_missing = false;
        bool is_after_time = false;

        bool operator==(const Kind&) const = default;
    };

    Result<> add_stretch(std::span<const ListedPiece> pieces, Kind kind);
    [[nodiscard]] bool has_no_backup(const Piece& stretch) const;
    void put_first(Piece piece, std::optional<Kind> kind);

    ArchiveIndex index_; ///< has the last piece first
    std::optional<Landmarks> landmarks_;
    std::set<std::uint64_t> parents_; ///< the pieces from which restores have gone on
    std::optional<Kind> first_kind_;  ///< empty if the first piece has to stay apart
};

} // namespace mmm::model
