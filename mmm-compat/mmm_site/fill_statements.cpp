// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_site/fill_statements.h"

#include "lib/base/cat.h"
#include "lib/model/server/account_statements.h"

namespace mmm::site {

namespace {

using model::ServerFamily;

bool has_new_words(const model::ServerSeries& series)
{
    return series.family == ServerFamily::mysql &&
           series >= model::ServerSeries{ServerFamily::mysql, 8, 2};
}

std::string identifier(std::string_view name)
{
    std::string quoted = "`";
    for (const char letter : name) {
        quoted.append(letter == '`' ? 2 : 1, letter);
    }
    return quoted + "`";
}

} // namespace

std::string
emptying_statements(const model::ServerSeries& series, const std::vector<std::string>& schemas)
{
    // First: a server without a position is never taken for a replica.
    auto text = cat(has_new_words(series) ? "RESET BINARY LOGS AND GTIDS" : "RESET MASTER", ";\n");
    if (series.family == ServerFamily::mariadb) {
        text += "SET GLOBAL gtid_slave_pos = '';\n";
    }
    text += "SET SESSION foreign_key_checks = 0;\n";
    for (const auto& schema : schemas) {
        text += cat("DROP DATABASE IF EXISTS ", identifier(schema), ";\n");
    }
    return text;
}

std::string copying_statements(const std::vector<db::CopiedAccount>& accounts)
{
    std::string text = "SET SESSION sql_mode = '';\n";
    for (const auto& account : accounts) {
        const auto user = model::sql_string(account.user);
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

std::vector<std::string> dump_options(const model::ServerSeries& series, bool locks_tables)
{
    std::vector<std::string> options{
        locks_tables ? "--lock-all-tables" : "--single-transaction",
        has_new_words(series) ? "--source-data=2" : "--master-data=2",
        "--routines",
        "--events",
        "--triggers",
        "--hex-blob",
        "--no-tablespaces",
        "--default-character-set=utf8mb4",
        "--max-allowed-packet=1G"};
    if (series.family == ServerFamily::mysql && series.major >= 8) {
        options.emplace_back("--column-statistics=0"); // which an older source does not have
    }
    return options;
}

} // namespace mmm::site
