// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The database server of this host as far as a copy needs to know it.
#pragma once

#include "lib/db/connection.h"
#include "lib/model/server/server_version.h"
#include "lib/tools/model/copies/copy_effort.h"

#include <functional>
#include <string>
#include <vector>

namespace mmm::copies {

/// As the parameters of ocf:mmm:mysql have it.
struct LocalServer {
    std::string binary;
    std::string config;
    std::string datadir;
    std::string socket;
    /// The server names its binary log after this file where the option file does not name it.
    std::string pid_file = "/run/mysqld/mysqld.pid";
    std::string user = "mysql"; ///< the system account of the server
    std::vector<std::string> additional_parameters = {};
    db::Account account = {}; ///< the agent's: its privileges are enough for a copy
    std::string address = {}; ///< where other hosts reach it, if that is known
    unsigned port = 3306;
    model::CopyEffort effort = {}; ///< of the programs that work on a copy beside it

    /// Over the socket, as the agent.
    [[nodiscard]] Result<db::Connection> connect(Deadline deadline) const;
};

using model::is_mariadb;

/// Until one fails.
Result<> run_statements(db::Connection& connection, const std::vector<std::string>& statements);

/// True as soon as somebody wants the work to end. Whoever works then ends the programs it has
/// started, and returns Errc::refused with was_stopped() as its message.
using Stopped = std::function<bool()>;

/// Told what is being done, a line each.
using Tell = std::function<void(const std::string& line)>;

} // namespace mmm::copies
