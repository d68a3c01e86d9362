// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/tools/model/copies/archive_outline.h"
#include "lib/tools/model/copies/restore_plan.h"

#include <gtest/gtest.h>

#include <random>

namespace mmm::model::outline_test {

/// An archive with failovers, holes and restores, and backups on and beside its lines.
class APast {
public:
    APast(unsigned seed, bool is_mysql, unsigned one_turn_in)
        : chance_(seed)
        , is_mysql_(is_mysql)
    {
        for (std::uint64_t number = 1; number <= 150; ++number) {
            Piece piece{.number = number, .since = index.until, .until = index.until + 20};
            if (number == 1 || below(one_turn_in) == 0) {
                turn(piece);
            }
            piece.before = position(last_);
            // A piece may have nothing but what a read-only server wrote.
            const auto count = piece.link == PieceLink::restored ? 0 : below(4);
            if (count > 0 && !is_mysql_) {
                piece.runs = {{0, 1, last_ + 1, last_ + count}};
            }
            last_ += count;
            piece.after = position(last_);
            piece.file.name = piece.link == PieceLink::restored ? "" : cat("piece-", number);
            piece.file.bytes = piece.file.name.empty() ? 0 : number;
            index.pieces.push_back(piece);
            ends_.push_back(last_);
            index.until = piece.until;
            if (below(40) == 0) {
                missing.insert(number);
            }
            if (number == 5 || below(30) == 0) {
                auto& backup = backups.emplace_back();
                backup.name = cat(10000 + piece.until);
                backup.taken_at = piece.until - 5;
                backup.position.transactions = position(last_ - below(3));
            }
        }
    }

    [[nodiscard]] Transactions position(std::uint64_t last) const
    {
        return *Transactions::parse(
            cat(is_mysql_ ? "3e11fa47-71ca-11e1-9e33-c80aa9429562:1-" : "0-1-", last));
    }

    /// As it is read: the last pieces whole, the others in pages of 32.
    [[nodiscard]] ArchiveIndex outline(std::optional<std::int64_t> time) const
    {
        const auto text = index.to_text();
        const auto page = *IndexPage::parse(text);
        auto head = index;
        head.pieces.erase(head.pieces.begin(), head.pieces.end() - 2);
        ArchiveOutline made(head, Landmarks(backups, time));
        for (auto left = std::span(page.pieces).first(page.pieces.size() - 2); !left.empty();) {
            const auto count = std::min<std::size_t>(32, left.size());
            EXPECT_TRUE(made.add_earlier(left.last(count), missing));
            left = left.first(left.size() - count);
        }
        return std::move(made).finish();
    }

    /// The backup, the pieces and their bytes; or the refusal.
    [[nodiscard]] std::string plan(const ArchiveIndex& archive, const RestoreWish& wish) const
    {
        const auto made =
            plan_restore(backups, archive, wish, [](std::int64_t time) { return cat(time); });
        if (!made) {
            return made.error().message;
        }
        auto text = made->chain.back().name;
        std::uint64_t bytes = 0;
        for (const auto& [piece, withdrawals] : made->pieces) {
            bytes += piece.file.bytes;
            for (std::uint64_t i = 0; i < piece.count; ++i) {
                text += cat(" ", piece.number + i, "/", withdrawals.limits.size());
            }
        }
        return cat(text, " with ", bytes);
    }

    std::uint64_t below(std::uint64_t limit) { return chance_() % limit; }

    ArchiveIndex index;
    std::vector<Backup> backups;
    std::set<std::uint64_t> missing;

private:
    void turn(Piece& piece)
    {
        const auto kind = piece.number == 1 ? 0 : below(3);
        if (kind == 0) {
            piece.link = PieceLink::fresh;
            last_ += 5;
        } else if (kind == 1) {
            last_ -= 2; // a failover withdraws these
        } else {
            piece.link = PieceLink::restored;
            piece.parent = 1 + below(piece.number - 1);
            last_ = ends_.at(piece.parent - 1);
        }
    }

    std::mt19937 chance_;
    bool is_mysql_;
    std::uint64_t last_ = 100;
    std::vector<std::uint64_t> ends_;
};

TEST(TheOutlineOfAnArchive, GivesTheAnswersOfTheWholeIndex)
{
    for (unsigned seed = 0; seed < 60; ++seed) {
        SCOPED_TRACE(seed);
        APast past(seed, seed % 2 == 0, 40);
        const auto time = static_cast<std::int64_t>(past.below(3100));
        const auto outline = past.outline(time);
        EXPECT_EQ(
            restorable_spans(past.backups, outline, past.missing),
            restorable_spans(past.backups, past.index, past.missing));
        std::vector<RestoreWish> wishes{
            {},
            {.end = {.time = time}},
            {.end = {.transactions = past.position(100 + past.below(200))}}};
        for (const auto& backup : past.backups) {
            EXPECT_EQ(
                first_needed_piece({backup}, outline), first_needed_piece({backup}, past.index));
            wishes.push_back({backup.name, {.time = time}});
        }
        for (const auto& wish : wishes) {
            EXPECT_EQ(past.plan(outline, wish), past.plan(past.index, wish));
        }
    }
}

TEST(TheOutlineOfAnArchive, GrowsWithItsBackupsAndNotWithItsPieces)
{
    for (const bool is_mysql : {false, true}) {
        APast past(1, is_mysql, 1000000);
        past.missing.clear();
        past.backups.resize(1);
        EXPECT_LE(past.outline(std::nullopt).pieces.size(), 9U);
    }
}

} // namespace mmm::model::outline_test
