// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/server.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/db/mariadb_server.h"
#include "lib/db/mysql_dialect.h"
#include "lib/db/mysql_server.h"
#include "lib/model/server/server_version.h"

#include <algorithm>
#include <utility>

namespace mmm::db {

Result<std::unique_ptr<Server>> server_on(Result<Connection> connection, const Endpoint& endpoint)
{
    RETURN_IF_ERROR(connection);
    const auto& version = connection->server_version();
    if (const auto parsed = model::ServerVersion::parse(version);
        parsed && parsed->has(model::Capability::supported)) {
        return parsed->family == model::ServerFamily::mariadb
                   ? make_mariadb_server(std::move(*connection))
                   : make_mysql_server(std::move(*connection), mysql_dialect(*parsed));
    }
    return Error{
        Errc::unsupported,
        cat("the server at ",
            endpoint.to_text(),
            " is version ",
            version,
            "; this release supports MariaDB 10.5 and later, and MySQL 5.6 and later")};
}

Result<std::unique_ptr<Server>>
connect_server(const Endpoint& endpoint, const Account& account, Deadline deadline)
{
    return server_on(Connection::open(endpoint, account, deadline), endpoint);
}

} // namespace mmm::db
