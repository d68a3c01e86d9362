// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps a way into the writer for the agent. A server has one connection beyond max_connections for
// administrators, but a replica or a person may take it while clients hold all others.
#pragma once

#include "lib/base/deadline.h"
#include "lib/db/server.h"
#include "lib/model/host/client_troubles.h"
#include "lib/node/agent_state.h"
#include "lib/node/settings.h"

#include <cstdint>
#include <functional>
#include <optional>

namespace mmm::mond {

class SpareConnection {
public:
    explicit SpareConnection(mysql::ClientView& view)
        : view_(&view)
    {
    }

    /// While there is room: connects, and takes back what make_room() has added.
    void keep(const mysql::Settings& settings, db::Server& server, const model::ClientLook& look);

    /// For a server that has refused the agent. Raises max_connections by the one connection that
    /// is beyond it. Clients gain nothing by that, and the administrators' connection is free
    /// again.
    void make_room();

    /// Runs `work` on the spare connection, or else on a new one that is closed afterwards.
    Result<>
    use(const mysql::Settings& settings, const std::function<Result<>(db::Connection&)>& work);

private:
    std::optional<db::Connection> spare_;
    Deadline next_login_ = Deadline::after({});
    Deadline renewal_ = Deadline::after({});
    mysql::ClientView* view_;
};

} // namespace mmm::mond
