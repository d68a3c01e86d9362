// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/stranded_log.h"

#include "lib/base/cat.h"
#include "lib/base/guarded_path.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/log_files.h"
#include "lib/tools/copies/transaction_reader.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <set>
#include <utility>

namespace mmm::control {

namespace {

/// Of all transactions together: their rows are kept in memory.
constexpr std::uint64_t most_stranded_bytes = 64U << 20U;

model::LoggedChanges changes_in(
    const Fd& file, const model::LoggedTransaction& found, bool have_checksums, std::uint64_t& room)
{
    const auto size = found.end - found.begin;
    if (size > room) {
        return {.unread = "only 64 MiB of transactions are read; mysqlbinlog shows this one"};
    }
    room -= size;
    std::string bytes(size, '\0');
    const auto got = ::pread(file.get(), bytes.data(), size, static_cast<off_t>(found.begin));
    return std::cmp_equal(got, size)
               ? model::read_changes(bytes, have_checksums)
               : model::LoggedChanges{.unread = "the binary log cannot be read"};
}

class StrandedFinder {
public:
    StrandedFinder(const model::Transactions& of_writer, std::vector<std::string>& gaps)
        : of_writer_(of_writer)
        , gaps_(gaps)
    {
    }

    Result<std::vector<model::StrandedTransaction>> read_own_log(const copies::OwnBinaryLog& log)
    {
        const auto first = find_first_file(log);
        RETURN_IF_ERROR(first);
        std::vector<model::StrandedTransaction> found;
        for (auto index = *first; index < log.files.size(); ++index) {
            // MySQL's log can have what its crash recovery has rolled back.
            RETURN_IF_ERROR(read_file(log.files[index], log.executed, found));
        }
        return found;
    }

    /// What crash recovery has rolled back, and what the host had before it was rebuilt.
    std::vector<model::StrandedTransaction> read_copies()
    {
        std::vector<model::StrandedTransaction> found;
        for (const auto& path : list_copies()) {
            const auto before = found.size();
            if (const auto read = read_file(path, std::nullopt, found); !read) {
                gaps_.push_back(
                    cat("a copy of an earlier binary log was not read: ", read.error().message));
            }
            for (auto i = before; i < found.size(); ++i) {
                found[i].kept_in = path;
            }
        }
        return found;
    }

private:
    /// The newest file before which the writer has everything.
    Result<std::size_t> find_first_file(const copies::OwnBinaryLog& log)
    {
        for (auto index = log.files.size() - 1;; --index) {
            const auto reader = copies::TransactionReader::open(log.files[index]);
            RETURN_IF_ERROR(reader);
            const auto earlier = reader->before().beyond(of_writer_);
            if (!earlier.empty() && index == 0) {
                gaps_.push_back(
                    cat("the binary log no longer has ",
                        earlier,
                        ". These transactions are listed only if ",
                        model::stored_path("archive"),
                        " has a copy of them. \"mmm_control compare HOST\" finds the rows that "
                        "differ"));
            }
            if (earlier.empty() || index == 0) {
                return index;
            }
        }
    }

    /// Oldest first.
    std::vector<std::string> list_copies()
    {
        namespace fs = std::filesystem;
        std::vector<std::pair<fs::file_time_type, std::string>> files;
        std::error_code failed;
        for (fs::recursive_directory_iterator file(model::stored_path("archive"), failed);
             !failed && file != fs::end(file);
             file.increment(failed)) {
            if (std::error_code ignored; file->is_regular_file(ignored)) {
                files.emplace_back(file->last_write_time(ignored), file->path().string());
            }
        }
        if (failed && failed != std::errc::no_such_file_or_directory) {
            gaps_.push_back(
                cat("could not read ", model::stored_path("archive"), ": ", failed.message()));
        }
        std::ranges::sort(files);
        std::vector<std::string> paths;
        paths.reserve(files.size());
        for (auto& file : files) {
            paths.push_back(std::move(file.second));
        }
        return paths;
    }

    Result<> read_file(
        const std::string& path,
        const std::optional<model::Transactions>& committed,
        std::vector<model::StrandedTransaction>& found)
    {
        const auto file = open_guarded(path, O_RDONLY);
        auto reader = copies::TransactionReader::open(path);
        RETURN_IF_ERROR(reader);
        const bool have_checksums = model::events_have_checksums(reader->beginning());
        for (;;) {
            const auto next = reader->next();
            RETURN_IF_ERROR(next);
            if (!*next) {
                return {};
            }
            const auto& logged = **next;
            if (!logged.gtid.within(of_writer_) && (!committed || committed->covers(logged.gtid)) &&
                listed_.insert(logged.gtid.to_text()).second) {
                found.push_back(
                    {logged.gtid.to_text(),
                     logged.time,
                     changes_in(file, logged, have_checksums, room_)});
            }
        }
    }

    const model::Transactions& of_writer_;
    std::vector<std::string>& gaps_;
    std::set<std::string> listed_;
    std::uint64_t room_ = most_stranded_bytes;
};

} // namespace

Result<> read_stranded(
    const copies::OwnBinaryLog& log,
    const model::Transactions& of_writer,
    model::StrandedReview& review)
{
    StrandedFinder finder(of_writer, review.gaps);
    auto own =
        log.files.empty() ? std::vector<model::StrandedTransaction>() : finder.read_own_log(log);
    RETURN_IF_ERROR(own);
    auto kept = finder.read_copies();
    // Each list keeps the order of its log, in which times may go back.
    auto next_kept = kept.begin();
    for (auto& transaction : *own) {
        for (; next_kept != kept.end() && next_kept->time < transaction.time; ++next_kept) {
            review.transactions.push_back(std::move(*next_kept));
        }
        review.transactions.push_back(std::move(transaction));
    }
    std::move(next_kept, kept.end(), std::back_inserter(review.transactions));
    return {};
}

} // namespace mmm::control
