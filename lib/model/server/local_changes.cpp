// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/local_changes.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/server_version.h"

namespace mmm::model {

std::string on_this_server_only(const ServerSeries& series, std::string_view statements)
{
    auto unlogged = cat("SET autocommit = 1;\nSET sql_log_bin = 0;\n", statements);
    if (!series.has(Capability::super_read_only)) {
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
    return version_has(version, Capability::clone);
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
        join(split(load_clone_statements({ServerFamily::mysql, 8, 0}), "\n"), " "));
}

} // namespace mmm::model
