// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/data_files.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <iterator>
#include <vector>

namespace mmm::model {

namespace {

bool ends_with_one_of(std::string_view name, std::initializer_list<std::string_view> endings)
{
    return std::ranges::any_of(endings, [&](auto ending) { return name.ends_with(ending); });
}

bool starts_with_one_of(std::string_view name, std::initializer_list<std::string_view> beginnings)
{
    return std::ranges::any_of(beginnings, [&](auto begin) { return name.starts_with(begin); });
}

/// Of a statement under way, or one of the server's own logs.
bool is_passing_table(std::string_view path)
{
    return path.contains("/#sql") ||
           starts_with_one_of(path, {"mysql/general_log.", "mysql/slow_log."});
}

} // namespace

bool is_numbered_log(std::string_view name)
{
    const auto dot = name.rfind('.');
    return dot != std::string_view::npos && name.size() - dot > 6 &&
           name.find_first_not_of("0123456789", dot + 1) == std::string_view::npos &&
           !name.starts_with("aria_log");
}

bool may_be_schema(std::string_view name)
{
    return !starts_with_one_of(name, {".", "#"}) && name != "lost+found" &&
           name != "performance_schema";
}

bool is_table_file(std::string_view path)
{
    return is_left_out_by_clone(path) ||
           (!is_passing_table(path) &&
            ends_with_one_of(path, {"/db.opt", ".frm", ".ibd", ".MAD", ".MAI", ".par", ".TRG"}));
}

bool is_left_out_by_clone(std::string_view path)
{
    return !is_passing_table(path) &&
           ends_with_one_of(path, {".MYD", ".MYI", ".MRG", ".CSV", ".CSM", ".ARZ"});
}

bool belongs_to_host(std::string_view name)
{
    const bool of_engines =
        starts_with_one_of(name, {"ibdata", "ib_", "ibtmp", "undo", "aria_log", "#", "ddl"}) ||
        ends_with_one_of(name, {".ibd", ".ibu", ".isl", ".dblwr"});
    const bool of_logs =
        is_numbered_log(name) ||
        ends_with_one_of(name, {".index", ".state", ".idx", ".info", ".~rec~", ".log", ".err"});
    const bool of_process = ends_with_one_of(name, {".pid", ".sock", ".lock"}) || name == "core" ||
                            name.starts_with("core.");
    const bool of_this_data =
        starts_with_one_of(
            name,
            {"xtrabackup_", "mariadb_backup_", "mmm_binlog_info", "mmm-", ".mmm-", "debian-"}) ||
        ends_with_one_of(name, {"_upgrade_info", "_upgrade_history"}) || name == "auto.cnf" ||
        name == "backup-my.cnf";
    return !of_engines && !of_logs && !of_process && !of_this_data;
}

bool is_needed_to_start(std::string_view name)
{
    return name.ends_with(".pem") || name == "mysqld.my" ||
           (name.starts_with("component_") && name.ends_with(".cnf"));
}

std::string tables_text(const TableFiles& files)
{
    constexpr std::size_t shown = 5;
    std::set<std::string> names;
    for (const auto& path : files) {
        auto name = path.substr(0, path.ends_with("/db.opt") ? path.find('/') : path.rfind('.'));
        std::ranges::replace(name, '/', '.');
        names.insert(std::move(name));
    }
    std::vector<std::string> first(names.begin(), names.end());
    first.resize(std::min(first.size(), shown));
    return cat(
        join(first, ", "), names.size() > shown ? cat(" and ", names.size() - shown, " more") : "");
}

Result<> compare_tables(const TableFiles& source, const TableFiles& copy)
{
    TableFiles lacking;
    std::ranges::set_difference(source, copy, std::inserter(lacking, lacking.end()));
    if (lacking.empty()) {
        return {};
    }
    return Error{
        Errc::tool_failed,
        cat("the copy lacks tables that its source has: ",
            tables_text(lacking),
            "; check whether an option file makes the backup tool exclude tables")};
}

std::vector<std::string> tables_replaced_during_copy(std::string_view ddl_log)
{
    // Each line has the time and the statement; then engine, partitioning, schema, name and id of
    // the table before, and the same afterwards.
    constexpr std::size_t before = 2;
    constexpr std::size_t after = 7;
    std::set<std::string> replaced;
    std::set<std::string> removed;
    for (const auto& line : split(ddl_log, "\n")) {
        std::vector<std::string> fields(1);
        for (const char letter : line) {
            letter == '\t' ? fields.resize(fields.size() + 1) : fields.back().push_back(letter);
        }
        fields.resize(2 * after - before);
        const auto name = [&](std::size_t at) {
            return cat(fields[at + 2], ".", fields[at] == "DATABASE" ? "*" : fields[at + 3]);
        };
        const auto is_safe = [&](std::size_t at) {
            return fields[at] == "InnoDB" || fields[at] == "MEMORY" || fields[at] == "VIEW";
        };
        const bool is_changed = !fields[after + 3].empty();
        if (removed.contains(name(before)) || (is_changed && removed.contains(name(after))) ||
            (is_changed && name(before) != name(after) && !(is_safe(before) && is_safe(after)))) {
            replaced.insert(name(before));
        }
        if (!is_safe(before) &&
            (fields[1] == "DROP" || (is_changed && fields[before] != fields[after]))) {
            removed.insert(name(before));
        }
    }
    return {replaced.begin(), replaced.end()};
}

} // namespace mmm::model
