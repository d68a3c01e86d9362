// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Watches whether the writer's commits end, and ends sessions that may hold them up. It asks
// nothing that needs the lock of the binary log, which a hanging commit holds.
#pragma once

#include "lib/db/hold_ups.h"
#include "lib/model/host/commit_hang.h"
#include "lib/node/settings.h"
#include "ocf-agent/mond/spare_connection.h"
#include "ocf-agent/mysql/server/server_work.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>

namespace mmm::mond {

class CommitProgress {
public:
    explicit CommitProgress(const mysql::Settings& settings)
        : settings_(settings)
    {
    }

    /// One round. It costs nothing while the monitor sees commits end.
    void run(const ocf::Call& call, bool is_writer, SpareConnection& spare);

    [[nodiscard]] const model::CommitHang& seen() const { return hang_; }

    /// 0 unless the server hangs in its commits.
    [[nodiscard]] pid_t hung_server() const { return hang_.is_hung() ? server_ : 0; }

private:
    [[nodiscard]] bool is_monitor_content() const;
    Result<model::CommitSigns> look(db::Connection& connection);
    Result<> judge(const ocf::Call& call, db::Connection& connection);

    const mysql::Settings& settings_;
    pid_t server_ = 0;
    model::CommitHang hang_;
    std::optional<mysql::WorkMeter> work_;
    std::optional<mysql::ThreadMeter> threads_;
    bool has_large_commit_ = false;
    bool asks_innodb_ = true;
};

} // namespace mmm::mond
