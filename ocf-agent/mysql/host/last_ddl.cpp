// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/last_ddl.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/host/data_standing.h"
#include "lib/node/log_files.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <set>

namespace mmm::mysql {

namespace {

/// For so long other clients may commit between a statement's last change of a file and its log.
constexpr std::int64_t longest_logging_s = 5;
/// So much earlier the same statement may have made its first file.
constexpr std::int64_t longest_exchange_s = 60;
constexpr std::size_t most_altered_tables = 12;

/// In seconds since the epoch; 0 for a file that is not there.
struct FileTimes {
    std::int64_t made = 0;
    std::int64_t changed = 0; ///< its content or its name
};

FileTimes times_of(const std::filesystem::path& file)
{
    struct statx seen{};

    if (::statx(AT_FDCWD, file.c_str(), 0, STATX_BTIME | STATX_CTIME, &seen) != 0) {
        return {};
    }
    const bool knows_birth = (seen.stx_mask & STATX_BTIME) != 0;
    return {knows_birth ? seen.stx_btime.tv_sec : seen.stx_ctime.tv_sec, seen.stx_ctime.tv_sec};
}

/// The tables whose files no logged statement explains. A table's definition is written or renamed
/// by DDL only, and TRUNCATE makes a new tablespace.
std::set<std::string> unlogged_changes(
    const std::filesystem::path& schema, std::int64_t changed, const std::string& log_file)
{
    // What is older than this file of the log has its statement in an earlier one.
    const auto since = std::max(changed - longest_exchange_s, times_of(log_file).made);
    std::vector<model::LoggedStatement> logged;
    look_into(log_file, [&](const model::LogBytes& bytes) {
        logged = model::statements_since(bytes, since).value_or({});
    });
    const auto is_logged = [&](const std::string& table, std::int64_t at) {
        return std::ranges::any_of(logged, [&](const model::LoggedStatement& statement) {
            return statement.ended_at >= at && statement.text.contains(table);
        });
    };
    std::set<std::string> names;
    std::error_code failed;
    for (std::filesystem::directory_iterator file(schema, failed);
         !failed && file != std::filesystem::directory_iterator();
         file.increment(failed)) {
        const auto stem = file->path().stem().string();
        const auto table = stem.substr(0, stem.find('#')); // the rest names a partition
        const auto kind = file->path().extension();
        const auto times = times_of(file->path());
        const auto at = kind == ".frm" ? times.changed : times.made;
        if ((kind == ".frm" || kind == ".ibd") && !table.empty() && !table.starts_with("FTS_") &&
            at >= since && !is_logged(table, at)) {
            names.insert(cat(schema.filename().string(), ".", table));
        }
    }
    if (names.empty() && !is_logged("", changed)) {
        names.insert(schema.filename());
    }
    return names;
}

} // namespace

std::vector<std::string>
find_tables_of_last_ddl(const std::string& datadir, const std::string& log_file)
{
    const bool has_data_dictionary = times_of(cat(datadir, "/mysql.ibd")).changed != 0;
    if (has_data_dictionary) {
        return {};
    }
    const auto log_end = times_of(log_file).changed;
    std::vector<std::string> altered;
    std::error_code failed;
    for (std::filesystem::directory_iterator schema(datadir, failed);
         !failed && schema != std::filesystem::directory_iterator();
         schema.increment(failed)) {
        // A directory changes only when one of its files is made, renamed or removed.
        const auto changed = times_of(schema->path()).changed;
        const bool is_schema =
            times_of(schema->path() / "db.opt").changed != 0 &&
            !contains({"mysql", "sys", "performance_schema"}, schema->path().filename().string());
        if (is_schema && changed + longest_logging_s >= log_end) {
            const auto tables = unlogged_changes(schema->path(), changed, log_file);
            altered.append_range(tables);
        }
    }
    return model::first_tables(std::move(altered), most_altered_tables);
}

} // namespace mmm::mysql
