// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tells the other hosts of this host's settings, and of the cluster's backups.
#pragma once

#include "lib/model/host/check_schedule.h"
#include "lib/model/server/server_options.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <cstdint>
#include <map>
#include <string>

namespace mmm::mond {

class SettingsReport {
public:
    explicit SettingsReport(const mysql::Settings& settings)
        : settings_(settings)
    {
    }

    Result<model::Checked> run(const ocf::Call& call);

private:
    /// Reads the files again only when they have changed.
    const model::ServerOptions& options_in_files();

    const mysql::Settings& settings_;
    model::ServerOptions in_files_;
    std::int64_t files_changed_ms_ = -1;
    model::ServerOptions last_;
    std::map<std::string, std::int64_t> changed_at_ms_; ///< of uptime, by variable
};

Result<model::Checked> report_backups(const ocf::Call& call);

} // namespace mmm::mond
