// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/local_server.h"

#include "lib/tools/copies/steps.h"

namespace mmm::copies {

Result<db::Connection> LocalServer::connect(Deadline deadline) const
{
    db::Endpoint endpoint;
    endpoint.socket = socket;
    return db::Connection::open(endpoint, account, deadline);
}

Result<> run_statements(db::Connection& connection, const std::vector<std::string>& statements)
{
    return for_each_step(
        statements, [&](const std::string& each) { return connection.execute(each); });
}

} // namespace mmm::copies
