// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Measures the disks of the server's data and logs, and tells the cluster in the attribute "disks".
#pragma once

#include "lib/db/server.h"
#include "lib/model/host/disk_usage.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>
#include <vector>

namespace mmm::mysql {

class DiskReport {
public:
    explicit DiskReport(const Settings& settings)
        : datadir_(settings.datadir)
    {
    }

    /// Asks the server where its logs are, once a minute at most. Until it has answered, the
    /// places of the last report count, since a full disk keeps a server from starting.
    void find_logs(db::Server& server);

    /// Writes the attribute if something has changed. After an error the next call tries again.
    void renew(const ocf::Call& call);

    /// As of the last renew().
    [[nodiscard]] bool has_full_disk() const;

private:
    void recall(const ocf::Call& call);
    [[nodiscard]] std::vector<model::DiskSpace> measure() const;

    std::string datadir_;
    std::string binary_log_; ///< db::BinaryLog::base
    std::string relay_directory_;
    std::vector<model::DiskSpace> measured_;
    std::vector<model::DiskSpace> told_;
    bool has_recalled_ = false;
    Deadline next_question_ = Deadline::after({});
};

} // namespace mmm::mysql
