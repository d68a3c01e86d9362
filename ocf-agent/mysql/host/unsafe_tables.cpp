// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/unsafe_tables.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/text.h"
#include "lib/model/host/data_standing.h"
#include "lib/node/log_files.h"

#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <functional>
#include <ranges>

namespace mmm::mysql {

namespace {

using IndexFile = std::filesystem::path;

/// The kernel writes a changed page after 30 s by default. A busy disk can take much longer.
constexpr std::int64_t longest_writeback_s = 300;

/// Returns the tables for whose index file `is_wanted` is true, but no more than `most`.
Result<model::TableFileNames> pick_unsafe_tables(
    const std::string& datadir,
    const std::function<bool(const IndexFile&, const std::string& table)>& is_wanted,
    std::size_t most = SIZE_MAX)
{
    using Entries = std::filesystem::directory_iterator;
    model::TableFileNames tables;
    std::error_code failed;
    for (Entries schema(datadir, failed); !failed && schema != Entries();
         schema.increment(failed)) {
        const auto name = schema->path().filename().string();
        if (name == "mysql" || name == "sys" || name.starts_with('.') || name.starts_with('#')) {
            continue;
        }
        std::error_code no_schema; // a file, or a schema that has just been dropped
        for (Entries file(schema->path(), no_schema);
             !no_schema && file != Entries() && tables.size() < most;
             file.increment(no_schema)) {
            const auto& path = file->path();
            const auto stem = path.stem().string();
            if ((path.extension() == ".MYI" || path.extension() == ".MAI") &&
                !stem.starts_with('#')) {
                if (auto table = model::table_file_of(name, stem); is_wanted(path, table)) {
                    tables.insert(std::move(table));
                }
            }
        }
    }
    if (failed) {
        return Error{
            Errc::no_permission, cat("could not read \"", datadir, "\": ", failed.message())};
    }
    return tables;
}

/// Both engines count the writers that have not closed the table, right behind the file's header.
bool is_closed_cleanly(const IndexFile& file)
{
    constexpr std::size_t count_at = 24;
    std::array<char, count_at + 2> header{};
    return std::ifstream(file, std::ios::binary).read(header.data(), header.size()) &&
           header[0] == '\xfe' && header[count_at] == 0 && header[count_at + 1] == 0;
}

bool has_changed_since(IndexFile file, std::int64_t since)
{
    const auto has_changed = [&] {
        struct stat seen{};

        return ::stat(file.c_str(), &seen) != 0 || seen.st_mtim.tv_sec >= since;
    };
    if (has_changed()) {
        return true;
    }
    file.replace_extension(file.extension() == ".MYI" ? ".MYD" : ".MAD");
    return has_changed();
}

/// What the end of the binary log says about the last writes. The files' own times may be lost.
struct LastWrites {
    std::int64_t since = 0;
    bool are_unknown = false;
    model::TableFileNames tables = {};
    std::set<std::string, std::less<>> words_of_ddl = {};
    bool may_have_coded_names = false;

    void add(const model::LogBytes& log)
    {
        const auto written = model::tables_written_since(log, since);
        const auto statements = model::statements_since(log, since);
        are_unknown = are_unknown || !written || !statements;
        for (const auto& [schema, name] : written.value_or({})) {
            const auto file = model::table_file_named(schema, name);
            may_have_coded_names = may_have_coded_names || !file;
            tables.insert(file.value_or(""));
        }
        for (const auto& statement : statements.value_or({})) {
            const auto words = split(to_lower(statement.text), " \t\r\n`\".,;()");
            // A statement that changes rows can reach any table, through a view or a trigger.
            are_unknown =
                are_unknown ||
                (!words.empty() &&
                 contains(
                     {"insert", "replace", "update", "delete", "select", "/*"}, words.front()));
            words_of_ddl.insert_range(words);
            may_have_coded_names = true;
        }
    }

    [[nodiscard]] bool include(const std::string& table) const
    {
        const auto name = table.substr(table.find('.') + 1);
        return are_unknown || tables.contains(table) || words_of_ddl.contains(to_lower(name)) ||
               (may_have_coded_names && table.contains('@'));
    }
};

LastWrites read_last_writes(const std::vector<std::filesystem::path>& log_files)
{
    std::optional<LastWrites> writes;
    for (const auto& file : std::views::reverse(log_files)) {
        Result<model::LoggedTimes> times;
        look_into(file, [&](const model::LogBytes& log) {
            times = model::times_in(log, wall_clock());
            if (times && times->last != 0) {
                writes = writes ? std::move(writes) : LastWrites{times->last - longest_writeback_s};
                writes->add(log);
            }
        });
        if (!times) {
            return {.are_unknown = true};
        }
        if (writes && times->first != 0 && times->first < writes->since) {
            break;
        }
    }
    return writes.value_or(LastWrites{.are_unknown = true});
}

} // namespace

Result<std::vector<std::string>> find_tables_without_transactions(const std::string& datadir)
{
    constexpr std::size_t enough = 5;
    const auto tables =
        pick_unsafe_tables(datadir, [](const auto&, const auto&) { return true; }, enough + 1);
    RETURN_IF_ERROR(tables);
    return model::first_tables({tables->begin(), tables->end()}, enough);
}

model::TableFileNames find_unclosed_tables(const std::string& datadir)
{
    // The monitor reports a data directory that cannot be read.
    return pick_unsafe_tables(
               datadir, [](const IndexFile& file, const auto&) { return !is_closed_cleanly(file); })
        .value_or({});
}

model::TableFileNames find_unsynced_tables(
    const std::string& datadir, const std::vector<std::filesystem::path>& log_files)
{
    std::optional<LastWrites> writes; // most sites have no such table, and need not read the log
    const auto was_written = [&](const IndexFile& file, const std::string& table) {
        writes = writes ? std::move(writes) : read_last_writes(log_files);
        return writes->include(table) || has_changed_since(file, writes->since);
    };
    return pick_unsafe_tables(datadir, was_written).value_or({});
}

} // namespace mmm::mysql
