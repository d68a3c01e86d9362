// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/local_changes.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

namespace mmm::model {

namespace {

constexpr ServerSeries first_with_super_read_only{ServerFamily::mysql, 5, 7};
constexpr ServerSeries first_series_with_clone{ServerFamily::mysql, 8, 0};
constexpr int first_patch_with_clone = 17;

} // namespace

std::string on_this_server_only(const ServerSeries& series, std::string_view statements)
{
    auto unlogged = cat("SET autocommit = 1;\nSET sql_log_bin = 0;\n", statements);
    if (series < first_with_super_read_only) {
        return unlogged;
    }
    // The cluster may have opened the server meanwhile.
    return cat(
        "SET @closed = @@GLOBAL.super_read_only;\nSET GLOBAL super_read_only = 0;\n",
        unlogged,
        "SET GLOBAL super_read_only = (@closed AND @@GLOBAL.read_only);\n");
}

bool offers_clone(std::string_view version)
{
    const auto series = series_of_version(version);
    if (series != first_series_with_clone) {
        return series > first_series_with_clone;
    }
    const auto numbers = split(version, ".-");
    return numbers.size() > 2 && parse_number<int>(numbers[2]) >= first_patch_with_clone;
}

std::string load_clone_statements(const ServerSeries& series)
{
    // A plugin that both the table and the option file name is an error at each start.
    return on_this_server_only(
        series,
        "INSTALL PLUGIN clone SONAME 'mysql_clone.so';\n"
        "DELETE FROM mysql.plugin WHERE name = 'clone';\n");
}

std::string advice_to_load_clone()
{
    return cat(
        "\"mmm_config host\" loads it; by hand: add plugin_load_add=mysql_clone.so to my.cnf, and "
        "run this SQL as root: ",
        join(split(load_clone_statements(first_series_with_clone), "\n"), " "));
}

} // namespace mmm::model
