// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Follows the server's logs for reports of damaged data.
#pragma once

#include "lib/model/host/check_schedule.h"
#include "lib/model/server/error_log.h"
#include "lib/node/agent_state.h"
#include "ocf-agent/mysql/server/server_log.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mond {

class DamageWatch {
public:
    DamageWatch(const mysql::Settings& settings, mysql::ClientView& view);

    model::Checked run(const ocf::Call& call);

private:
    struct Log {
        mysql::LogEnd end;
        std::optional<model::LoggedDamage> damage = std::nullopt;
        std::optional<std::uint64_t> inode = std::nullopt; ///< of the damaged table
    };

    void read(Log& log);

    const mysql::Settings& settings_;
    mysql::ClientView& view_;
    std::vector<Log> logs_;
    Deadline init_connect_fails_until_ = Deadline::after({});
};

} // namespace mmm::mond
