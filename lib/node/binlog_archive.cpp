// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/binlog_archive.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/db/binlog_file.h"
#include "lib/node/log_files.h"

#include <algorithm>
#include <filesystem>
#include <initializer_list>
#include <vector>

namespace mmm::mysql {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t files_in_tail = 2;

// What the memory consists of, besides the number of the move.
const std::string log_base_key = "log_base";
const std::string record_key = "record"; ///< of that move
const std::string whole_data_key = "whole_data";
const std::string recovered_data_key = "recovered_data"; ///< the same before crash recovery
const std::string harmless_key = "harmless_recovery";
const std::string crashed_key = "crashed_log";
const std::string copy_key = "crashed_log_copy";
const std::string lost_own_key = "lost_own";
const std::string taken_back_key = "taken_back";
const std::string gap_key = "gap";
const std::string successor_key = "successor";

std::string memory_path(const std::string& resource)
{
    return cat("/var/lib/mmm-ha/mysql-", resource, ".binlog");
}

/// Durably.
Result<> forget(const std::string& resource, std::initializer_list<std::string> keys)
{
    auto values = read_state_file(memory_path(resource));
    std::size_t erased = 0;
    for (const auto& key : keys) {
        erased += values.erase(key);
    }
    return erased == 0 ? Result<>()
                       : write_state_file(memory_path(resource), values, Lasting::durable);
}

/// An earlier start did it; recovery may have cut the log off since.
bool is_copied(const CrashedLog& log, const fs::path& file)
{
    const auto copied = size_of(log.copy);
    const auto original = size_of(file);
    return copied && original && log.original == file.string() && *copied >= *original;
}

/// Of the bytes of the copy those that the log has lost and the server had committed.
std::string_view
lost_part(const CrashedLog& log, std::string_view copy, const model::Transactions& committed)
{
    const auto size = size_of(log.original);
    const auto end = db::end_to_roll_back(copy, committed).value_or(copy.size());
    return size && *size < end ? copy.substr(static_cast<std::size_t>(*size), end - *size)
                               : std::string_view();
}

} // namespace

void remember_writing(
    const std::string& resource,
    const std::string& datadir,
    const db::BinaryLog& log,
    const model::WriterRecord& record,
    bool has_left_out)
{
    // Durably: after a power cut a moment later this host must know that it has to roll back.
    auto written = write_state_file(
        memory_path(resource),
        {{log_base_key, log.can_roll_back ? log.base : ""},
         {"move", std::to_string(record.move)},
         {record_key, record.to_text()},
         {whole_data_key, log.synced ? mark_of_data(datadir) : ""},
         {gap_key, has_left_out ? "1" : ""}},
        Lasting::durable);
    if (!written) {
        log::warning(written.error().message);
    }
}

std::uint64_t last_own_move(const std::string& resource)
{
    const auto values = read_state_file(memory_path(resource));
    const auto move = values.find("move");
    return move == values.end() ? 0 : parse_number<std::uint64_t>(move->second).value_or(0);
}

std::optional<model::WriterRecord> last_own_record(const std::string& resource)
{
    auto record =
        model::WriterRecord::parse(value_of(read_state_file(memory_path(resource)), record_key));
    return record ? std::optional(std::move(*record)) : std::nullopt;
}

bool was_writer_last(const std::string& resource)
{
    return read_state_file(memory_path(resource)).contains(log_base_key); // see forget_writing()
}

void note_successor(const std::string& resource, const std::string& promotion)
{
    auto values = read_state_file(memory_path(resource));
    // After a reboot nobody has been told of any before the start is through.
    if (promotion.empty() || !values.contains(log_base_key) ||
        value_of(values, successor_key) == promotion) {
        return;
    }
    values[successor_key] = promotion;
    if (auto written = write_state_file(memory_path(resource), values, Lasting::durable);
        !written) {
        log::warning(written.error().message);
    }
}

std::string noted_successor(const std::string& resource)
{
    return value_of(read_state_file(memory_path(resource)), successor_key);
}

bool wrote_unsynced(const std::string& resource)
{
    const auto record = last_own_record(resource);
    const auto values = read_state_file(memory_path(resource));
    return record && !record->opened.empty() && was_writer_last(resource) &&
           value_of(values, whole_data_key).empty() && value_of(values, recovered_data_key).empty();
}

bool has_all_written_since(
    const std::string& resource, const std::string& datadir, std::uint64_t move)
{
    const auto values = read_state_file(memory_path(resource));
    const auto whole = values.find(whole_data_key);
    return whole != values.end() && !whole->second.empty() &&
           whole->second == mark_of_data(datadir) && last_own_move(resource) == move;
}

std::uint64_t move_without_loss(const std::string& resource, const std::string& datadir)
{
    const auto values = read_state_file(memory_path(resource));
    const auto harmless = !value_of(values, harmless_key).empty();
    const auto data = value_of(values, harmless ? recovered_data_key : whole_data_key);
    return !data.empty() && data == mark_of_data(datadir) ? last_own_move(resource) : 0;
}

void note_harmless_recovery(const std::string& resource, const model::Transactions& taken_back)
{
    auto values = read_state_file(memory_path(resource));
    values[harmless_key] = "1";
    const auto before = model::Transactions::parse(values[taken_back_key]);
    values[taken_back_key] = (before ? before->merged_with(taken_back) : taken_back).to_text();
    log::failure(write_state_file(memory_path(resource), values, Lasting::durable));
}

bool lacks_taken_back(const std::string& resource, const model::Transactions& executed)
{
    const auto taken_back = model::Transactions::parse(
        value_of(read_state_file(memory_path(resource)), taken_back_key));
    return taken_back && !taken_back->empty() && !executed.covers(*taken_back);
}

void note_lost_own(const std::string& resource)
{
    auto values = read_state_file(memory_path(resource));
    values[lost_own_key] = "1";
    if (auto written = write_state_file(memory_path(resource), values, Lasting::durable);
        !written) {
        log::warning(written.error().message);
    }
}

bool has_lost_own(const std::string& resource)
{
    return !value_of(read_state_file(memory_path(resource)), lost_own_key).empty();
}

bool has_unused_gap(const std::string& resource, const model::Transactions& executed)
{
    const auto values = read_state_file(memory_path(resource));
    const auto record = value_of(values, gap_key).empty()
                            ? Result<model::WriterRecord>(Error{})
                            : model::WriterRecord::parse(value_of(values, record_key));
    return record && record->opened.covers(executed.of_writers());
}

Result<> forget_whole_data(const std::string& resource)
{
    auto values = read_state_file(memory_path(resource));
    auto whole = values.extract(whole_data_key);
    if (whole.empty()) {
        return {};
    }
    values[recovered_data_key] = std::move(whole.mapped());
    return write_state_file(memory_path(resource), values, Lasting::durable);
}

Result<> forget_writing(const std::string& resource)
{
    return forget(
        resource, {whole_data_key, log_base_key, recovered_data_key, harmless_key, successor_key});
}

std::optional<std::string> crashed_log_file(const std::string& resource)
{
    const auto values = read_state_file(memory_path(resource));
    const auto log_base = values.find(log_base_key);
    const auto files = log_base == values.end() || log_base->second.empty()
                           ? std::vector<fs::path>{}
                           : files_of(log_base->second);
    return files.empty() || !db::is_in_use(beginning_of(files.back()))
               ? std::nullopt
               : std::optional(files.back().string());
}

bool is_log_of_mysql(const std::string& file)
{
    bool is_mysql = false;
    look_into(file, [&](std::string_view bytes) { is_mysql = db::is_of_mysql(bytes); });
    return is_mysql;
}

std::optional<std::uintmax_t>
end_to_roll_back(const std::string& file, const std::optional<model::Transactions>& writers)
{
    std::optional<std::uintmax_t> end;
    if (writers) {
        look_into(
            file, [&](std::string_view bytes) { end = db::end_to_roll_back(bytes, *writers); });
    }
    return end;
}

Result<std::optional<CrashedLog>> keep_crashed_log(const std::string& resource)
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
    if (!directory) {
        return std::move(directory).error();
    }
    const auto target = *directory / file.filename();
    if (auto copied = copy_log(file, target); !copied) {
        return std::move(copied).error();
    }
    CrashedLog log{file.string(), target.string()};
    auto noted = read_state_file(memory_path(resource));
    noted[crashed_key] = log.original;
    noted[copy_key] = log.copy;
    if (auto written = write_state_file(memory_path(resource), noted, Lasting::durable); !written) {
        return std::move(written).error();
    }
    return std::optional(std::move(log));
}

std::optional<CrashedLog> untold_crashed_log(const std::string& resource)
{
    const auto values = read_state_file(memory_path(resource));
    const auto original = values.find(crashed_key);
    const auto copy = values.find(copy_key);
    return original == values.end() || copy == values.end()
               ? std::nullopt
               : std::optional(CrashedLog{original->second, copy->second});
}

bool is_as_crashed(const CrashedLog& log)
{
    const auto size = size_of(log.original);
    return size && size == size_of(log.copy) && db::is_in_use(beginning_of(log.original));
}

void forget_crashed_log(const std::string& resource)
{
    if (auto forgotten = forget(resource, {crashed_key, copy_key}); !forgotten) {
        log::warning(forgotten.error().message);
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
    const auto bytes = bytes_of(log.copy);
    if (db::is_encrypted(bytes)) {
        return Error{
            Errc::unsupported,
            cat("crash recovery rolled back transactions, and nobody can tell which: the binary "
                "log is encrypted; its last ",
                *before - *size,
                " bytes are kept in ",
                log.copy)};
    }
    return db::transactions_from(bytes, static_cast<std::size_t>(*size));
}

Result<> cut_off(const CrashedLog& log, std::uintmax_t size)
{
    return change_end(log.original, size, {});
}

bool lacks_committed(const CrashedLog& log, const model::Transactions& committed)
{
    bool lacks = false;
    look_into(
        log.copy, [&](std::string_view copy) { lacks = !lost_part(log, copy, committed).empty(); });
    return lacks;
}

Result<> put_back(const CrashedLog& log, const model::Transactions& committed)
{
    Result<> done;
    look_into(log.copy, [&](std::string_view copy) {
        const auto part = lost_part(log, copy, committed);
        if (!part.empty()) {
            done = change_end(log.original, size_of(log.original).value_or(0), part);
        }
    });
    return done;
}

Result<> go_on_behind(const CrashedLog& log, std::uint32_t server_id)
{
    const fs::path file = log.original;
    const auto files = files_of(fs::path(file).replace_extension().string());
    if (std::ranges::find(files, file) == files.end()) {
        return Error{Errc::refused, cat("\"", file.string(), "\" is no longer in the log's index")};
    }
    for (auto one = files.rbegin(); one != files.rend() && *one != file; ++one) {
        bool is_empty = false;
        look_into(*one, [&](std::string_view bytes) {
            // The second list also has those with a tag, and there is none of an encrypted file.
            const auto own = db::transactions_of(bytes, {server_id, ""});
            is_empty = db::transactions_from(bytes, 0).empty() && own && own->empty();
        });
        if (!is_empty) {
            return Error{Errc::refused, cat("\"", one->string(), "\" may have transactions")};
        }
    }
    return remove_files_behind(file);
}

void drop_copy(const CrashedLog& log)
{
    remove_archive(fs::path(log.copy).parent_path());
}

Result<std::string> keep_binlog_tail(const std::string& log_base)
{
    auto files = files_of(log_base);
    if (files.empty()) {
        return Error{Errc::no_permission, cat("could not read \"", log_base, ".index\"")};
    }
    if (files.size() > files_in_tail) {
        files.erase(files.begin(), files.end() - files_in_tail);
    }
    auto directory = make_archive(cat("tail-", files.back().filename().string()));
    if (!directory) {
        return std::move(directory).error();
    }
    for (const auto& file : files) {
        if (auto kept = link_log(file, *directory / file.filename()); !kept) {
            return std::move(kept).error();
        }
    }
    return directory->string();
}

} // namespace mmm::mysql
