// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/account_expiry.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/db/mysql_answers.h"
#include "lib/model/server/server_version.h"

#include <chrono>

namespace mmm::db {

namespace {

/// MariaDB writes a lifetime of -1 for the server's default, and the time 0 for "expired".
constexpr std::string_view mariadb_accounts =
    "SELECT CONCAT(User, '@', Host) AS name, JSON_VALUE(Priv, '$.password_last_changed') AS "
    "changed,"
    " NULLIF(JSON_VALUE(Priv, '$.password_lifetime'), '-1') AS lifetime, CRC32(Priv) AS digest"
    " FROM mysql.global_priv";
constexpr std::string_view mysql_accounts =
    "SELECT CONCAT(User, '@', Host) AS name,"
    " IF(password_expired = 'Y', 0, UNIX_TIMESTAMP(password_last_changed)) AS changed,"
    " password_lifetime AS lifetime, CRC32(CONCAT_WS(',', HEX(authentication_string), "
    "account_locked, ssl_type,"
    " HEX(x509_subject), HEX(x509_issuer), password_last_changed)) AS digest FROM mysql.user";

void add_passwords(const Rows& accounts, std::int64_t default_days, ServerExpiries& found)
{
    for (std::size_t row = 0; row < accounts.size(); ++row) {
        const auto& name = accounts.text(row, "name");
        const auto changed = parse_number<std::int64_t>(accounts.text(row, "changed"));
        const std::chrono::seconds lifetime = std::chrono::days(
            parse_number<std::int64_t>(accounts.text(row, "lifetime")).value_or(default_days));
        found.digest += cat(" ", name, " ", accounts.text(row, "digest"));
        if (changed && (*changed == 0 || lifetime.count() > 0)) {
            found.expiries.push_back({true, name, *changed == 0 ? 0 : *changed + lifetime.count()});
        }
    }
}

} // namespace

Result<ServerExpiries> read_expiries(Connection& connection, const std::vector<std::string>& users)
{
    const auto status = connection.query(
        "SHOW GLOBAL STATUS WHERE Variable_name IN ('Ssl_server_not_after', "
        "'Com_alter_user', 'Com_create_user', 'Com_grant', 'Com_rename_user')");
    const auto variables =
        connection.query("SHOW GLOBAL VARIABLES LIKE 'default\\_password\\_lifetime'");
    if (!status || !variables) {
        return Error(status ? variables.error() : status.error())
            .during("reading when passwords and certificates expire");
    }
    ServerExpiries found;
    found.digest = variable_value(*status, "Ssl_server_not_after");
    if (const auto end = model::parse_certificate_time(found.digest)) {
        found.expiries.push_back({false, "server", *end});
    }
    for (const auto* counter :
         {"Com_alter_user", "Com_create_user", "Com_grant", "Com_rename_user"}) {
        found.statements += cat(variable_value(*status, counter), ",");
    }
    std::vector<std::string> names;
    names.reserve(users.size());
    for (const auto& user : users) {
        names.push_back(connection.quoted(user));
    }
    const bool is_mariadb = model::is_mariadb(connection.server_version());
    const auto default_days =
        parse_number<std::int64_t>(variable_value(*variables, "default_password_lifetime"))
            .value_or(0);
    const auto accounts = connection.query(
        cat(is_mariadb ? mariadb_accounts : mysql_accounts,
            " WHERE User IN (",
            join(names, ", "),
            ") ORDER BY User, Host"));
    if (accounts) {
        add_passwords(*accounts, default_days, found);
        return found;
    }
    // The account of an older version of mmm-ha lacks the privilege, and MySQL 5.6 has no dates.
    found.digest += found.statements;
    found.unread = default_days > 0 ? accounts.error().message : "";
    return found;
}

} // namespace mmm::db
