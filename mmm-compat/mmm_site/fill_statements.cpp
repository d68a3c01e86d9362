// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_site/fill_statements.h"

#include "lib/base/cat.h"
#include "lib/model/server/account_statements.h"
#include "lib/model/server/server_version.h"

namespace mmm::site {

namespace {

using model::ServerFamily;

} // namespace

std::string
emptying_statements(const model::ServerSeries& series, const std::vector<std::string>& schemas)
{
    // First: a server without a position is never taken for a replica.
    auto text =
        cat(series.has(model::Capability::binary_log_statements) ? "RESET BINARY LOGS AND GTIDS"
                                                                 : "RESET MASTER",
            ";\n");
    if (series.family == ServerFamily::mariadb) {
        text += "SET GLOBAL gtid_slave_pos = '';\n";
    }
    text += "SET SESSION foreign_key_checks = 0;\n";
    for (const auto& schema : schemas) {
        text += cat("DROP DATABASE IF EXISTS ", model::sql_name(schema), ";\n");
    }
    return text;
}

std::string copying_statements(const std::vector<db::CopiedAccount>& accounts)
{
    std::string text = "SET SESSION sql_mode = '';\n";
    for (const auto& account : accounts) {
        const auto user = model::sql_string(account.user);
        if (account.creation.empty()) {
            continue;
        }
        text +=
            account.is_role
                ? cat("DROP ROLE IF EXISTS ", user, ";\n")
                : cat("DROP USER IF EXISTS ", user, "@", model::sql_string(account.host), ";\n");
        text += cat(account.creation, ";\n");
    }
    for (const auto& account : accounts) {
        for (const auto& grant : account.grants) {
            text += cat(grant, ";\n");
        }
    }
    return text;
}

std::string position_statements(const model::ServerSeries& series, const std::string& gtids)
{
    const auto quoted = model::sql_string(gtids);
    // With the state a replica that stands right at this position can follow this host one day.
    return series.family == ServerFamily::mariadb ? cat("SET GLOBAL gtid_binlog_state = ",
                                                        quoted,
                                                        ";\nSET GLOBAL gtid_slave_pos = ",
                                                        quoted,
                                                        ";\n")
                                                  : cat("SET GLOBAL gtid_purged = ", quoted, ";\n");
}

std::string definer_statements(
    std::vector<db::CopiedAccount> accounts,
    const std::multimap<std::string, std::string>& function_schemas)
{
    for (auto& account : accounts) {
        account.grants.clear();
        const auto [first, end] =
            function_schemas.equal_range(cat(account.user, "@", account.host));
        for (auto each = first; each != end; ++each) {
            account.grants.push_back(
                cat("GRANT EXECUTE ON ",
                    model::sql_name(each->second),
                    ".* TO ",
                    model::sql_string(account.user),
                    account.is_role ? "" : cat("@", model::sql_string(account.host))));
        }
    }
    return copying_statements(accounts);
}

std::string definition_session(const model::ServerSeries& source, const model::ServerSeries& own)
{
    // An older server names no collation where it means its default, and a newer has another
    // default.
    if (own.family == ServerFamily::mariadb) {
        return "/*M!110201 SET SESSION character_set_collations = '' */;\n";
    }
    return !source.has(model::Capability::unicode_9_collations) &&
                   own.has(model::Capability::unicode_9_collations)
               ? "SET SESSION default_collation_for_utf8mb4 = utf8mb4_general_ci;\n"
               : "";
}

std::vector<std::string> dump_options(const model::ServerSeries& series, DumpedDefinitions part)
{
    std::vector<std::string> options{
        "--no-data",
        "--skip-lock-tables",
        "--skip-comments",
        "--no-tablespaces",
        "--default-character-set=utf8mb4"};
    if (part == DumpedDefinitions::before_rows) {
        options.insert(options.end(), {"--routines", "--events", "--skip-triggers"});
    } else {
        options.insert(options.end(), {"--triggers", "--no-create-info", "--no-create-db"});
    }
    if (series.family == ServerFamily::mysql) {
        options.emplace_back("--set-gtid-purged=OFF");
    }
    if (series.has(model::Capability::column_statistics)) {
        options.emplace_back("--column-statistics=0"); // which an older source does not have
    }
    return options;
}

std::string without_final_semicolons(std::string dump)
{
    for (const std::string_view end : {"*/;;\n", "*/ ;;\n"}) {
        for (auto at = dump.find(end, 1); at != std::string::npos; at = dump.find(end, at + 1)) {
            const auto last = dump.find_last_not_of(" \t\r\n", at - 1);
            if (last != std::string::npos && dump[last] == ';') {
                dump[last] = ' ';
            }
        }
    }
    return dump;
}

std::string obstacle_to_copying(
    const model::StoredTable& table,
    const model::ServerSeries& source,
    const model::ServerSeries& own)
{
    std::string_view why;
    if (table.versioning == model::Versioning::by_transaction) {
        why = "is system-versioned by transaction ids, which mean nothing on another server";
    } else if (
        table.versioning == model::Versioning::by_time &&
        !own.has(model::Capability::history_inserts)) {
        why = "has a system-versioned history, which only MariaDB 10.11 and later can load";
    } else if (
        table.versioning == model::Versioning::by_time &&
        !source.has(model::Capability::timestamps_until_2106) &&
        own.has(model::Capability::timestamps_until_2106)) {
        why = "has a system-versioned history, and from 11.5 on MariaDB would take its current "
              "rows for old ones";
    }
    return why.empty() ? std::string()
                       : cat(model::SchemaObject{table.name}.to_text(),
                             " ",
                             why,
                             "; to discard the history, type on the source: ALTER TABLE ",
                             model::sql_name(table.name),
                             " DROP SYSTEM VERSIONING");
}

} // namespace mmm::site
