// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/server.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/db/mariadb_server.h"
#include "lib/db/mysql_dialect.h"
#include "lib/db/mysql_server.h"

#include <algorithm>
#include <utility>

namespace mmm::db {

namespace {

/// "10.11.6-MariaDB" -> {10, 11}
std::pair<int, int> series(std::string_view version)
{
    const auto major = version.substr(0, version.find('.'));
    const auto behind = version.substr(std::min(major.size() + 1, version.size()));
    const auto minor = behind.substr(0, behind.find_first_of(".-"));
    return {parse_number<int>(major).value_or(0), parse_number<int>(minor).value_or(0)};
}

} // namespace

Result<std::unique_ptr<Server>>
connect_server(const Endpoint& endpoint, const Account& account, Deadline deadline)
{
    auto connection = Connection::open(endpoint, account, deadline);
    RETURN_IF_ERROR(connection);
    const auto& version = connection->server_version();
    if (version.find("MariaDB") != std::string::npos) {
        if (series(version) >= std::pair{10, 5}) {
            return make_mariadb_server(std::move(*connection));
        }
    } else if (const auto mysql = parse_mysql_version(version);
               mysql && *mysql >= MysqlVersion{5, 6, 0}) {
        return make_mysql_server(std::move(*connection), mysql_dialect(*mysql));
    }
    return Error{
        Errc::unsupported,
        cat("the server at ",
            endpoint.to_text(),
            " is version ",
            version,
            "; this release supports MariaDB 10.5 and later, and MySQL 5.6 and later")};
}

} // namespace mmm::db
