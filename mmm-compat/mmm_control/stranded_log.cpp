// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/stranded_log.h"

#include "lib/base/cat.h"
#include "lib/base/guarded_path.h"
#include "lib/tools/copies/transaction_reader.h"

#include <fcntl.h>
#include <unistd.h>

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
    return std::cmp_equal(got, size) ? model::read_changes(bytes, have_checksums)
                                     : model::LoggedChanges{.unread = "its log cannot be read"};
}

/// The newest file before which the writer has everything.
Result<std::size_t> first_file_of(
    const copies::OwnBinaryLog& log,
    const model::Transactions& of_writer,
    model::StrandedReview& review)
{
    for (auto index = log.files.size() - 1;; --index) {
        const auto reader = copies::TransactionReader::open(log.files[index]);
        RETURN_IF_ERROR(reader);
        const auto earlier = reader->before().beyond(of_writer);
        if (earlier.empty()) {
            return index;
        }
        if (index == 0) {
            review.gaps.push_back(cat(
                "the binary log no longer has ", earlier, "; look into /var/lib/mmm-ha/archive"));
            return index;
        }
    }
}

} // namespace

Result<> read_stranded(
    const copies::OwnBinaryLog& log,
    const model::Transactions& of_writer,
    model::StrandedReview& review)
{
    const auto first = first_file_of(log, of_writer, review);
    RETURN_IF_ERROR(first);
    auto room = most_stranded_bytes;
    for (auto index = *first; index < log.files.size(); ++index) {
        const auto& path = log.files[index];
        const auto file = open_guarded(path, O_RDONLY);
        auto reader = copies::TransactionReader::open(path);
        RETURN_IF_ERROR(reader);
        const bool have_checksums = model::events_have_checksums(reader->beginning());
        for (;;) {
            const auto next = reader->next();
            RETURN_IF_ERROR(next);
            if (!*next) {
                break;
            }
            const auto& found = **next;
            // MySQL's log can have what its crash recovery has rolled back.
            if (!found.gtid.within(of_writer) &&
                (!log.executed || log.executed->covers(found.gtid))) {
                review.transactions.push_back(
                    {found.gtid.to_text(),
                     found.time,
                     changes_in(file, found, have_checksums, room)});
            }
        }
    }
    return {};
}

} // namespace mmm::control
