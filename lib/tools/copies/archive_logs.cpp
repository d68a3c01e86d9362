// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/archive_logs.h"

#include "lib/base/cat.h"
#include "lib/tools/copies/archive_files.h"
#include "lib/tools/copies/backup_folder.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/own_binary_log.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/copies/stored_stream.h"
#include "lib/tools/copies/transaction_reader.h"
#include "lib/tools/model/copies/log_sorter.h"

#include <algorithm>
#include <utility>

namespace mmm::copies {

namespace {

using model::PieceLink;
using model::Transactions;

/// What one file of the log has for the archive.
struct WantedPart {
    std::string path;
    std::vector<std::pair<std::uint64_t, std::uint64_t>> bytes = {}; ///< from, to
    Transactions transactions = {};
    std::vector<model::GtidRange> runs = {};

    void add(const model::LoggedTransaction& transaction)
    {
        if (bytes.empty() || bytes.back().second != transaction.begin) {
            bytes.emplace_back(transaction.begin, 0);
        }
        bytes.back().second = transaction.end;
        transactions = transactions.merged_with(transaction.gtid);
        if (transaction.numbers) {
            model::extend_runs(runs, *transaction.numbers);
        }
    }
};

/// Where the reading of the log begins.
struct LogStart {
    std::size_t file = 0;
    std::uint64_t offset = 0;
    Transactions before = {};
    bool is_on_line = true;
};

class Archiver {
public:
    Archiver(
        const Store& store, const ArchiveWish& wish, OwnBinaryLog log, model::ArchiveIndex head)
        : store_(store)
        , wish_(wish)
        , log_(std::move(log))
        , run_{.had_part = true, .head = std::move(head)}
    {
    }

    Result<ArchiveRun> run() &&
    {
        auto done = run_steps(
            {[&] { return note_restore(); },
             [&] { return read_log(); },
             [&] { return wish_.is_writer ? add_as_writer() : add_as_helper(); }});
        return done ? Result<ArchiveRun>(std::move(run_)) : std::move(done).error();
    }

private:
    /// Only if the writer's log begins with that restore: one host alone may have been restored.
    Result<> note_restore()
    {
        auto& head = run_.head;
        const auto& note = wish_.restored;
        if (!wish_.is_writer || !note || note->at == head.restored_at) {
            return {};
        }
        head.restored_at = note->at;
        const auto first = TransactionReader::open(log_.files.front());
        if (head.pieces.empty() || !first ||
            !model::is_same_position(log_.purged.value_or(first->before()), note->position)) {
            return {};
        }
        const auto last = head.pieces.back().number;
        const model::Piece turn{
            .number = last + 1,
            .link = PieceLink::restored,
            .parent = note->piece <= last ? note->piece : 0,
            .since = head.until,
            .until = note->at,
            .before = note->position,
            .after = note->position};
        head.until = std::max(head.until, note->at);
        head.bookmark = {};
        run_.has_turned = true;
        return add_piece(store_, head, turn);
    }

    /// The log has only grown since the last run.
    bool goes_on_at_bookmark()
    {
        const auto& head = run_.head;
        if (head.pieces.empty() ||
            (log_.executed && !log_.executed->covers(head.pieces.back().after))) {
            return false;
        }
        for (auto file = log_.files.size(); file-- > 0;) {
            const auto name = log_.files[file].substr(log_.files[file].rfind('/') + 1);
            if (!head.bookmark.file.starts_with(cat(name, " "))) {
                continue;
            }
            const auto reader = TransactionReader::open(log_.files[file]);
            start_ = {file, head.bookmark.offset, head.pieces.back().after};
            return reader && reader->mark() == head.bookmark.file &&
                   reader->size() >= start_.offset;
        }
        return false;
    }

    /// What a lost writer had alone is at the end of the archive.
    Result<> read_line(bool is_resumed)
    {
        auto pages = is_resumed ? 0 : 1;
        auto archive =
            is_resumed
                ? Archive{run_.head}
                : read_archive_behind(
                      store_, run_.head, {.landmarks = std::nullopt, .is_enough = [&](const auto&) {
                                              return pages-- <= 0;
                                          }});
        RETURN_IF_ERROR(archive);
        known_ = std::move(archive->index);
        auto lines = model::lines_of(known_);
        line_ = lines.empty() ? model::ArchiveLine() : std::move(lines.back());
        return {};
    }

    Result<> find_start()
    {
        const bool is_resumed = goes_on_at_bookmark();
        if (auto read = read_line(is_resumed); !read || is_resumed) {
            return read;
        }
        std::vector<Transactions> headers;
        for (auto file = log_.files.size(); file-- > 0;) {
            const auto reader = TransactionReader::open(log_.files[file]);
            if (!reader && headers.empty()) {
                return reader.error();
            }
            if (!reader) {
                break; // the log begins behind a file that is gone, or of a time without GTIDs
            }
            headers.insert(headers.begin(), reader->before());
        }
        const auto found = line_.steps.empty()
                               ? model::first_file_of_archive(last_backed_up(), headers)
                               : model::first_file_to_read(line_, headers);
        const auto first = found.value_or(0);
        start_ = {log_.files.size() - headers.size() + first, 0, headers[first], found.has_value()};
        return {};
    }

    [[nodiscard]] std::optional<Transactions> last_backed_up() const
    {
        auto backups = list_backups(store_).value_or({}).backups;
        std::erase_if(backups, [](const model::Backup& backup) { return backup.is_apart; });
        return backups.empty() ? std::nullopt : std::optional(backups.back().position.transactions);
    }

    /// The log counts only behind its last damaged file. Other hosts may add what is before.
    Result<> read_log()
    {
        for (;;) {
            RETURN_IF_ERROR(find_start());
            auto sorted = sort_log();
            if (sorted || sorted.error().code != Errc::malformed_input || !wish_.is_writer) {
                return sorted;
            }
            damage_ = sorted.error().message;
            if (file_at_hand_ + 1 == log_.files.size()) {
                return ask_other_hosts();
            }
            log_.files.erase(
                log_.files.begin(),
                log_.files.begin() + static_cast<std::ptrdiff_t>(file_at_hand_ + 1));
            parts_.clear();
            is_held_up_ = false;
        }
    }

    /// For damage in the file that the writer still writes.
    Result<> ask_other_hosts()
    {
        auto& head = run_.head;
        head.lacks_since = head.lacks_since == 0 ? log_.asked_at : head.lacks_since;
        RETURN_IF_ERROR(write_archive_head(store_, head));
        return Error{
            Errc::malformed_input,
            cat(damage_,
                ". The other hosts archive their logs meanwhile. Next: check the disk of ",
                wish_.host,
                ", and type FLUSH LOCAL BINARY LOGS there, so that archiving can go on in a new "
                "binary log")};
    }

    Result<> sort_log()
    {
        const model::ArchiveLine none;
        model::LogSorter sorter(start_.is_on_line ? line_ : none, start_.before, log_.executed);
        passed_ = start_.before;
        for (auto file = start_.file; file < log_.files.size(); ++file) {
            RETURN_IF_ERROR(sort_file(file, sorter));
        }
        before_ = sorter.before();
        run_.has_begun = line_.steps.empty() || !start_.is_on_line || sorter.leaves_hole();
        run_.withdrawn = run_.has_begun ? "" : sorter.withdrawn();
        if (run_.has_begun && !line_.steps.empty()) {
            run_.hole =
                cat("the archived logs end at ",
                    line_.steps.back().piece->after.to_text(),
                    ", and the binary log of ",
                    wish_.host,
                    " does not continue from that GTID set: it begins after ",
                    before_.to_text(),
                    damage_.empty() ? "" : cat(" (", damage_, ")"));
        }
        return {};
    }

    Result<> sort_file(std::size_t file, model::LogSorter& sorter)
    {
        using Sort = model::LogSorter::Sort;
        auto reader = TransactionReader::open(log_.files[file]);
        // The sorter finds a hole in MySQL's GTID sets. MariaDB's positions show none.
        if (reader && file != start_.file && !log_.executed &&
            !passed_.covers(reader->before().of_writers())) {
            return Error{
                Errc::malformed_input,
                cat(log_.files[file_at_hand_],
                    ": the end of this binary log is missing, so its last transactions cannot be "
                    "archived")};
        }
        file_at_hand_ = file;
        RETURN_IF_ERROR(reader);
        passed_ = passed_.merged_with(reader->before());
        const auto offset = file == start_.file ? start_.offset : 0;
        if (file + 1 == log_.files.size()) {
            reader->keep_to(offset, log_.end);
        } else {
            reader->keep_to(offset);
        }
        bookmark_ = is_held_up_ ? bookmark_ : model::LogBookmark{reader->mark(), offset};
        WantedPart part{log_.files[file]};
        for (auto next = reader->next(); !next || *next; next = reader->next()) {
            if (!next || (store_.stopped() && store_.stopped()())) {
                RETURN_IF_ERROR(next);
                return was_stopped();
            }
            if (!log_.executed) {
                passed_ = passed_.merged_with((*next)->gtid);
            }
            const auto sort = sorter.sort(**next);
            is_held_up_ = is_held_up_ || sort == Sort::uncommitted;
            bookmark_.offset = is_held_up_ ? bookmark_.offset : (*next)->end;
            if (sort == Sort::wanted) {
                part.add(**next);
            }
        }
        if (!part.bytes.empty()) {
            parts_.push_back(std::move(part));
        }
        return {};
    }

    Result<> add_as_writer()
    {
        auto& head = run_.head;
        if (!run_.hole.empty()) {
            head.lacks_since = head.lacks_since == 0 ? log_.asked_at : head.lacks_since;
            if (log_.asked_at < head.lacks_since + wish_.patience.count()) {
                RETURN_IF_ERROR(write_archive_head(store_, head));
                return Error{
                    Errc::conflict,
                    cat(run_.hole,
                        "; another host may still archive the missing transactions; if none does "
                        "within ",
                        wish_.patience.count(),
                        " s, the next run reports a hole in the archive, and you need a new "
                        "backup")};
            }
        }
        const bool turns = run_.has_begun || !before_.covers(head.pieces.back().after);
        run_.has_turned = run_.has_turned || turns;
        if (parts_.empty() && turns) {
            parts_.push_back({});
        }
        RETURN_IF_ERROR(add_parts());
        head.until = std::max(head.until, log_.asked_at);
        head.lacks_since = 0;
        head.bookmark = bookmark_;
        return write_archive_head(store_, head);
    }

    Result<> add_as_helper()
    {
        if (run_.has_begun || !run_.withdrawn.empty() || parts_.empty()) {
            run_ = {};
            return {};
        }
        const auto added = add_parts();
        run_.head.bookmark = {};
        RETURN_IF_ERROR(added);
        return write_archive_head(store_, run_.head);
    }

    Result<> add_parts()
    {
        auto& head = run_.head;
        auto link = run_.has_begun ? PieceLink::fresh : PieceLink::next;
        return for_each_step(parts_, [&](const WantedPart& part) -> Result<> {
            model::Piece piece{
                .number = head.pieces.empty() ? 1 : head.pieces.back().number + 1,
                .link = std::exchange(link, PieceLink::next),
                .since = head.until,
                .until = log_.answered_at,
                .before = before_,
                .after = before_.merged_with(part.transactions),
                .runs = part.runs};
            before_ = piece.after;
            auto file = part.bytes.empty() ? model::StoredFile() : store_part(part, piece.number);
            RETURN_IF_ERROR(file);
            piece.file = std::move(*file);
            return add_piece(store_, head, std::move(piece));
        });
    }

    [[nodiscard]] Result<model::StoredFile>
    store_part(const WantedPart& part, std::uint64_t number) const
    {
        auto reader = TransactionReader::open(part.path);
        RETURN_IF_ERROR(reader);
        return write_stored(
            store_, new_piece_path(number, wish_.host), best_compression(), [&](int output) {
                const auto begun = write_all(output, reader->beginning());
                return !begun ? begun : for_each_step(part.bytes, [&](const auto& bytes) {
                    return reader->copy(bytes.first, bytes.second, output);
                });
            });
    }

    const Store& store_;
    const ArchiveWish& wish_;
    OwnBinaryLog log_;
    ArchiveRun run_;
    model::ArchiveIndex known_; ///< what line_ points into
    model::ArchiveLine line_;
    LogStart start_;
    std::vector<WantedPart> parts_;
    Transactions before_; ///< the next piece
    Transactions passed_; ///< MariaDB: how far the log has been read
    std::size_t file_at_hand_ = 0;
    std::string damage_; ///< why earlier files of the log were left out
    model::LogBookmark bookmark_;
    bool is_held_up_ = false; ///< the next run has to read a transaction again
};

} // namespace

Result<ArchiveRun>
archive_logs(const LocalServer& server, const Store& store, const ArchiveWish& wish)
{
    auto head = read_archive_head(store);
    RETURN_IF_ERROR(head);
    if (!wish.is_writer && (!*head || (*head)->lacks_since == 0)) {
        return ArchiveRun();
    }
    auto log = read_own_binary_log(server);
    if (!log || (wish.is_writer && !log->is_open)) {
        RETURN_IF_ERROR(log);
        return ArchiveRun();
    }
    const auto mark = wish.claim(*head ? (*head)->cluster : "");
    RETURN_IF_ERROR(mark);
    if (!*head) {
        *head = model::ArchiveIndex{.cluster = *mark};
        RETURN_IF_ERROR(write_archive_head(store, **head));
    }
    return Archiver(store, wish, std::move(*log), std::move(**head)).run();
}

} // namespace mmm::copies
