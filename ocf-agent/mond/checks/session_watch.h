// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether clients get a connection to this host's server, and their writes get through.
#pragma once

#include "lib/model/host/check_schedule.h"
#include "lib/node/observe.h"
#include "ocf-agent/mond/spare_connection.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mond {

/// The one connection that the checks of a round share.
class LocalServer {
public:
    explicit LocalServer(const mysql::Settings& settings)
        : settings_(settings)
    {
    }

    Result<db::Server*> open(const ocf::Call& call);

    /// Ends the round. Null if no check has connected.
    std::unique_ptr<db::Server> close();

private:
    const mysql::Settings& settings_;
    std::optional<Result<std::unique_ptr<db::Server>>> server_;
};

class SessionWatch {
public:
    SessionWatch(const mysql::Settings& settings, LocalServer& local, SpareConnection& spare)
        : settings_(settings)
        , local_(local)
        , spare_(spare)
    {
    }

    Result<model::Checked> run(const ocf::Call& call);

private:
    const mysql::Settings& settings_;
    LocalServer& local_;
    SpareConnection& spare_;
    model::ClientTroubles troubles_;
    bool was_late_ = false;
};

} // namespace mmm::mond
