// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/steps/stop_replication.h"

#include "lib/node/server_connections.h"

#include <optional>

namespace mmm::mysql {

namespace {

Result<> stop_at_once(db::Server& server, Result<> (db::Server::*stop)())
{
    const auto facts = server.read_facts();
    std::optional<EndedAttempts> meanwhile;
    if (facts && facts->link) {
        meanwhile.emplace(facts->link->source_host, facts->link->source_port);
    }
    return (server.*stop)();
}

} // namespace

Result<> stop_replication_at_once(db::Server& server)
{
    return stop_at_once(server, &db::Server::stop_replication);
}

Result<> stop_receiver_at_once(db::Server& server)
{
    return stop_at_once(server, &db::Server::stop_receiver);
}

} // namespace mmm::mysql
