// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/binlog_archive.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/model/binlog/binlog_file.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/log_files.h"

#include <algorithm>
#include <filesystem>
#include <initializer_list>
#include <vector>

namespace mmm::mysql {

namespace {

namespace fs = std::filesystem;

constexpr std::ptrdiff_t files_in_tail = 2;

bool has_no_transaction(const fs::path& file)
{
    bool is_empty = false;
    look_into(file, [&](const model::LogBytes& bytes) {
        const auto gtids = model::transactions_from(bytes, 0);
        is_empty = gtids && gtids->empty();
    });
    return is_empty;
}

/// An earlier start did it; recovery may have cut the log off since.
bool is_copied(const CrashedLog& log, const fs::path& file)
{
    const auto copied = size_of(log.copy);
    const auto original = size_of(file);
    return copied && original && log.original == file.string() && *copied >= *original;
}

/// New data begins its log anew, so an older copy may have the name of this file.
std::string name_of_tail(const fs::path& file)
{
    for (int number = 1;; ++number) {
        auto name = cat("tail-", file.filename().string(), number == 1 ? "" : cat("-", number));
        const auto copy = fs::path(model::stored_path("archive")) / name / file.filename();
        const auto size = size_of(copy);
        if (!size || (size == size_of(file) && model::mark_of_log(beginning_of(copy)) ==
                                                   model::mark_of_log(beginning_of(file)))) {
            return name;
        }
    }
}

/// Of the bytes of the copy those that the log has lost and the server had committed.
std::string_view
lost_part(const CrashedLog& log, const model::LogBytes& copy, const model::Transactions& committed)
{
    const auto size = size_of(log.original);
    const auto end = model::end_to_roll_back(copy, committed).value_or(copy.size());
    return size && *size < end ? copy.substr(static_cast<std::size_t>(*size), end - *size)
                               : std::string_view();
}

} // namespace

std::optional<std::string> crashed_log_file(const std::string& resource)
{
    const auto term = read_host_notes(resource).value_or({}).term;
    const auto files =
        term.is_last && term.can_roll_back ? files_of(term.log) : std::vector<fs::path>{};
    return files.empty() || !model::is_in_use(beginning_of(files.back()))
               ? std::nullopt
               : std::optional(files.back().string());
}

bool has_log_of_last_term(const std::string& resource)
{
    const auto term = read_host_notes(resource).value_or({}).term;
    const auto files = term.is_last ? files_of(term.log) : std::vector<fs::path>{};
    return !files.empty() && size_of(files.back());
}

bool is_log_of_mysql(const std::string& file)
{
    bool is_mysql = false;
    look_into(file, [&](const model::LogBytes& bytes) { is_mysql = model::is_of_mysql(bytes); });
    return is_mysql;
}

std::optional<std::uintmax_t>
end_to_roll_back(const std::string& file, const std::optional<model::Transactions>& writers)
{
    std::optional<std::uintmax_t> end;
    if (writers) {
        look_into(file, [&](const model::LogBytes& bytes) {
            end = model::end_to_roll_back(bytes, *writers);
        });
    }
    return end;
}

Result<std::optional<CrashedLog>>
keep_crashed_log(const std::string& resource, const WritersTransactions& writers)
{
    const auto crashed = crashed_log_file(resource);
    if (!crashed) {
        return std::optional<CrashedLog>();
    }
    const fs::path file = *crashed;
    if (auto kept = untold_crashed_log(resource); kept && is_copied(*kept, file)) {
        return kept;
    }
    auto directory = make_archive(cat("crash-", wall_clock()));
    RETURN_IF_ERROR(directory);
    const auto target = *directory / file.filename();
    std::optional<model::LogGap> needless;
    if (size_of(file).value_or(0) > model::least_kept_end) {
        const auto theirs = writers().value_or(model::Transactions());
        look_into(file, [&](const model::LogBytes& bytes) {
            needless = model::needless_part(bytes, theirs);
        });
    }
    if (auto copied = copy_log(file, target, needless); !copied) {
        remove_archive(*directory);
        return std::move(copied).error();
    }
    CrashedLog log{file.string(), target.string()};
    RETURN_IF_ERROR(
        change_notes(resource, [&](model::HostNotes& notes) { notes.crashed_log = log; }));
    return std::optional(std::move(log));
}

std::optional<CrashedLog> untold_crashed_log(const std::string& resource)
{
    return read_host_notes(resource).value_or({}).crashed_log;
}

bool is_as_crashed(const CrashedLog& log)
{
    const auto size = size_of(log.original);
    return size && size == size_of(log.copy) && model::is_in_use(beginning_of(log.original));
}

void forget_crashed_log(const std::string& resource, const CrashedLog& log)
{
    const auto forgotten =
        change_notes(resource, [](model::HostNotes& notes) { notes.crashed_log.reset(); });
    std::optional<model::LogGap> gap;
    look_into(log.copy, [&](const model::LogBytes& bytes) { gap = model::gap_in(bytes); });
    // No offset in the copy matters any more.
    log::failure(forgotten && gap ? close_gap(log.copy, *gap) : forgotten);
}

void expire_copies(const std::string& resource)
{
    constexpr int days = 30;
    const auto notes = read_host_notes(resource);
    if (!notes || notes->quarantine || notes->crashed_log) {
        return;
    }
    for (const auto& removed : remove_archives_older_than(std::chrono::days(days))) {
        log::notice(cat("removed ", removed, ", which is older than ", days, " days"));
    }
}

Result<std::vector<std::string>> cut_off_since(const CrashedLog& log)
{
    const auto size = size_of(log.original);
    const auto before = size_of(log.copy);
    if (!size || !before) {
        return Error{Errc::no_permission, cat("could not read \"", log.original, "\"")};
    }
    if (*size >= *before) {
        return std::vector<std::string>();
    }
    Result<std::vector<std::string>> cut;
    look_into(log.copy, [&](const model::LogBytes& bytes) {
        const auto gap = model::gap_in(bytes);
        const bool is_copied_part = !gap || gap->end <= *size;
        cut = model::transactions_from(bytes, static_cast<std::size_t>(*size));
        if (cut && is_copied_part) {
            return;
        }
        std::string why = "they begin before the part of the binary log that was copied";
        if (!cut) {
            why = model::is_encrypted(bytes) ? "the binary log is encrypted" : cut.error().message;
        }
        cut = Error{
            Errc::unsupported,
            cat("crash recovery rolled back transactions that could not be identified: ",
                why,
                "; the binary log's last ",
                *before - (is_copied_part ? *size : gap->end),
                " bytes are kept in ",
                log.copy)};
    });
    return cut;
}

Result<> cut_off(const CrashedLog& log, std::uintmax_t size, const std::string& owner)
{
    std::optional<model::LogGap> gap;
    look_into(log.copy, [&](const model::LogBytes& bytes) { gap = model::gap_in(bytes); });
    if (gap && size < gap->end) { // an earlier start made the copy, by another answer of the writer
        return Error{
            Errc::conflict,
            cat(log.copy,
                ", the saved copy of the binary log, lacks transactions that crash recovery would "
                "roll back, so the server is not started; move the copy to another directory (it "
                "may hold transactions that an earlier start rolled back), then: pcs resource "
                "cleanup. The next start makes a new copy")};
    }
    return change_end(log.original, size, {}, owner);
}

bool lacks_committed(const CrashedLog& log, const model::Transactions& committed)
{
    bool lacks = false;
    look_into(log.copy, [&](const model::LogBytes& copy) {
        lacks = !lost_part(log, copy, committed).empty();
    });
    return lacks;
}

Result<>
put_back(const CrashedLog& log, const model::Transactions& committed, const std::string& owner)
{
    Result<> done;
    look_into(log.copy, [&](const model::LogBytes& copy) {
        const auto part = lost_part(log, copy, committed);
        if (!part.empty()) {
            done = change_end(log.original, size_of(log.original).value_or(0), part, owner);
        }
    });
    return done;
}

Result<>
go_on_behind(const CrashedLog& log, const std::string& named_index, const std::string& owner)
{
    const fs::path file = log.original;
    const auto files = files_of(fs::path(file).replace_extension().string());
    if (!std::ranges::contains(files, file)) {
        return Error{
            Errc::refused, cat("\"", file.string(), "\" is no longer in the binary log's index")};
    }
    for (auto one = files.rbegin(); one != files.rend() && *one != file; ++one) {
        if (!has_no_transaction(*one)) {
            return Error{Errc::refused, cat("\"", one->string(), "\" may contain transactions")};
        }
    }
    return remove_files_behind(file, named_index, owner);
}

void drop_copy(const CrashedLog& log)
{
    remove_archive(fs::path(log.copy).parent_path());
}

Result<std::string> keep_binlog_tail(const std::string& log_base, const std::string& last)
{
    auto files = files_of(log_base);
    while (!last.empty() && !files.empty() && files.back() != last) {
        files.pop_back();
    }
    if (files.empty()) {
        return Error{Errc::no_permission, cat("could not read \"", log_base, ".index\"")};
    }
    // Each start of the server begins a file, so the last ones may be empty.
    const auto written = std::find_if(files.rbegin(), files.rend(), [](const fs::path& file) {
        constexpr std::uint64_t longest_header = 1U << 20U;
        return size_of(file).value_or(0) > longest_header || !has_no_transaction(file);
    });
    const auto count = std::max(files_in_tail, written - files.rbegin() + 1);
    if (std::ssize(files) > count) {
        files.erase(files.begin(), files.end() - count);
    }
    auto directory = make_archive(name_of_tail(files.back()));
    RETURN_IF_ERROR(directory);
    for (const auto& file : files) {
        RETURN_IF_ERROR(link_log(file, *directory / file.filename()));
    }
    return directory->string();
}

} // namespace mmm::mysql
