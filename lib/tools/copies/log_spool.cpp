// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/log_spool.h"

#include "lib/base/cat.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/copies/stored_stream.h"
#include "lib/tools/copies/transaction_reader.h"
#include "lib/tools/model/copies/data_files.h"
#include "lib/tools/model/copies/replay_course.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <utility>

namespace mmm::copies {

namespace {

using model::LoggedTransaction;
using model::ReplayCourse;

/// Nothing ends the reading of the file.
using Choice = std::function<Result<std::optional<bool>>(LoggedTransaction&)>;

/// Files of the spool. Each has transactions of one file of a server, whose first event says how
/// these are to be read.
class SpoolWriter {
public:
    explicit SpoolWriter(std::string directory)
        : directory_(std::move(directory))
    {
    }

    Result<> add(TransactionReader& reader, const Choice& choose, const Stopped& stopped)
    {
        std::uint64_t begin = 0;
        std::uint64_t end = 0;
        for (;;) {
            auto next = stopped && stopped() ? was_stopped() : reader.next();
            RETURN_IF_ERROR(next);
            const auto is_taken = *next ? choose(**next) : std::optional<bool>();
            if (!is_taken || !*is_taken) {
                RETURN_IF_ERROR(is_taken);
                return write(reader, begin, end);
            }
            if (**is_taken && (*next)->begin != end) {
                RETURN_IF_ERROR(write(reader, std::exchange(begin, (*next)->begin), end));
            }
            end = **is_taken ? (*next)->end : end;
        }
    }

    [[nodiscard]] const std::vector<std::string>& files() const { return files_; }

private:
    Result<> write(TransactionReader& reader, std::uint64_t begin, std::uint64_t end)
    {
        if (begin == end) {
            return {};
        }
        if (reader.beginning() != beginning_) {
            beginning_ = reader.beginning();
            files_.push_back(cat(directory_, "/", files_.size() + 1));
            auto file = create_file(files_.back());
            RETURN_IF_ERROR(file);
            file_ = std::move(*file);
            if (auto begun = write_all(file_.get(), beginning_); !begun) {
                return std::move(begun).error().during(files_.back());
            }
        }
        auto copied = reader.copy(begin, end, file_.get());
        return copied ? copied : std::move(copied).error().during(files_.back());
    }

    std::string directory_;
    std::vector<std::string> files_;
    std::string beginning_;
    Fd file_;
};

Result<std::optional<bool>> choice_of(ReplayCourse& course, const LoggedTransaction& transaction)
{
    if (course.has_arrived()) {
        return std::optional<bool>();
    }
    const auto takes = course.takes(transaction);
    RETURN_IF_ERROR(takes);
    return std::optional(*takes);
}

Result<LogSpool>
spool_of(const ReplayCourse& course, const SpoolWriter& writer, std::uint64_t last_piece)
{
    const auto whole = course.check_end();
    RETURN_IF_ERROR(whole);
    return LogSpool{
        writer.files(), course.count(), course.position(), course.last_time(), last_piece};
}

Result<TransactionReader> fetch_piece(
    const Store& store,
    const model::Piece& piece,
    const std::string& directory,
    const SpoolWatch& watch)
{
    const auto path = cat(directory, "/piece");
    auto file = create_file(path);
    RETURN_IF_ERROR(file);
    RETURN_IF_ERROR(run_steps(
        {[&] { return remove_tree(path); },
         [&] {
             return read_stored(store, piece.file, [&](int input) {
                 return read_to_end(
                     input, store.stopped(), [&](std::string_view bytes) -> Result<> {
                         RETURN_IF_ERROR(watch(0));
                         return write_all(file->get(), bytes);
                     });
             });
         }}));
    return TransactionReader::open(std::move(*file), store.where(piece.file.name));
}

/// A name says enough only of a file that is too short to say it itself.
bool is_binary_log(const std::string& path)
{
    std::string first(model::log_magic.size(), '\0');
    std::error_code failed;
    if (!std::filesystem::is_regular_file(path, failed)) {
        return false;
    }
    std::ifstream(path, std::ios::binary)
        .read(first.data(), static_cast<std::streamsize>(first.size()));
    return first == model::log_magic ||
           model::is_numbered_log(std::filesystem::path(path).filename().string());
}

} // namespace

Result<std::vector<std::string>> logs_in(const std::string& directory)
{
    std::vector<std::string> logs;
    for (const auto& name : names_in(directory).value_or({})) {
        // A relay log is of the same kind, and has the same transactions.
        if (!name.contains("relay") && is_binary_log(cat(directory, "/", name))) {
            logs.push_back(cat(directory, "/", name));
        }
    }
    if (logs.empty()) {
        return Error{Errc::bad_on_this_host, cat("there is no binary log in \"", directory, "\"")};
    }
    // "binlog.1000000" comes after "binlog.999999".
    std::ranges::stable_sort(logs, {}, [](const std::string& path) {
        return std::pair(path.substr(0, path.rfind('.')), path.size());
    });
    return logs;
}

Result<LogSpool> spool_archive(
    const Store& store,
    const IndexPages& pages,
    const model::RestorePlan& plan,
    const model::RestoreEnd& end,
    const std::string& directory,
    const SpoolWatch& watch)
{
    ReplayCourse course(plan.chain.back(), end, ReplayCourse::Logs::archived);
    SpoolWriter writer(directory);
    std::uint64_t last_piece = 0;
    const auto add = [&](const model::Piece& piece,
                         const model::Withdrawals& withdrawals) -> Result<bool> {
        const auto check = [&](const model::Transactions& position) {
            auto passed = course.has_arrived() || !withdrawals.leave(position)
                              ? Result<>()
                              : course.check_passed(position);
            return passed ? passed : std::move(passed).error().during(store.where(piece.file.name));
        };
        const auto choose = [&](LoggedTransaction& transaction) {
            // A session can give its statements any time.
            transaction.time = std::min(transaction.time, piece.until);
            return withdrawals.leave(transaction.gtid) ? choice_of(course, transaction)
                                                       : std::optional(false);
        };
        last_piece = piece.number;
        auto reader = fetch_piece(store, piece, directory, watch);
        RETURN_IF_ERROR(reader);
        RETURN_IF_ERROR(check(piece.before));
        // MariaDB's own word on what came before. Version 0.2.0 took damage for the end of a
        // file, and its index does not show the hole.
        if (!piece.runs.empty()) {
            RETURN_IF_ERROR(check(reader->before()));
        }
        RETURN_IF_ERROR(writer.add(*reader, choose, store.stopped()));
        RETURN_IF_ERROR(check(piece.after));
        RETURN_IF_ERROR(watch(piece.file.bytes));
        return !course.has_arrived();
    };
    RETURN_IF_ERROR(for_each_step(plan.pieces, [&](const model::PlannedPiece& planned) {
        const auto add_one = [&](const auto& piece) { return add(piece, planned.withdrawals); };
        return course.has_arrived() ? Result<>()
                                    : for_each_piece(store, pages, planned.piece, add_one);
    }));
    return spool_of(course, writer, last_piece);
}

Result<LogSpool> spool_logs(
    const std::vector<std::string>& logs,
    const model::Backup& backup,
    const model::RestoreEnd& end,
    const std::string& directory,
    const Stopped& stopped,
    const SpoolWatch& watch)
{
    ReplayCourse course(backup, end, ReplayCourse::Logs::loose);
    SpoolWriter writer(directory);
    const auto added = for_each_step(logs, [&](const std::string& path) -> Result<> {
        if (course.has_arrived()) {
            return {};
        }
        auto reader = TransactionReader::open(path);
        RETURN_IF_ERROR(reader);
        if (auto passed = course.check_passed(reader->before()); !passed) {
            return std::move(passed).error().during(cat("before ", path));
        }
        auto read = writer.add(
            *reader,
            [&](LoggedTransaction& transaction) {
                auto choice = choice_of(course, transaction);
                return choice ? choice : std::move(choice).error().during(path);
            },
            stopped);
        if (!read && read.error().code == Errc::malformed_input) {
            return Error{
                Errc::malformed_input,
                cat(read.error().message,
                    "; --to-gtid ",
                    course.position().to_text(),
                    " restores the transactions before that event")};
        }
        // Of any other file the next one tells whether something is missing.
        if (read && !course.has_arrived() && path == logs.back() && reader->is_cut_short()) {
            return Error{
                Errc::malformed_input,
                cat(path,
                    " is cut short after ",
                    course.position().to_text(),
                    "; to restore up to that point, give that GTID set with --to-gtid")};
        }
        return read ? watch(reader->size()) : read;
    });
    RETURN_IF_ERROR(added);
    return spool_of(course, writer, 0);
}

Result<LogSpool>
spool_again(const LogSpool& spool, const model::Transactions& had, const std::string& directory)
{
    auto again = spool;
    again.transactions = 0;
    again.end = spool.end.merged_with(had);
    SpoolWriter writer(directory);
    const auto choose = [&](LoggedTransaction& transaction) {
        const bool is_new = !had.covers(transaction.gtid);
        again.transactions += is_new ? 1 : 0;
        return Result<std::optional<bool>>(std::optional(is_new));
    };
    const auto added = for_each_step(spool.files, [&](const std::string& path) {
        auto reader = TransactionReader::open(path);
        const auto read = reader ? writer.add(*reader, choose, {}) : reader.error();
        return read ? remove_tree(path) : read;
    });
    again.files = writer.files();
    RETURN_IF_ERROR(added);
    return again;
}

} // namespace mmm::copies
