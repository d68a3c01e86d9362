// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The status page of "mmm_metrics --listen": its files, and the JSON that the page draws.
#pragma once

#include "lib/http/http_server.h"
#include "lib/tools/model/monitoring/status_view.h"
#include "lib/tools/observe/snapshot_reader.h"
#include "snmp/listener/listener_process.h"
#include "snmp/metrics/loss_outlook.h"

#include <string>

namespace mmm::monitoring {

/// Serves /, /status.css, /status.js and /status.json; any other path gets 404. Only the JSON is
/// asked for.
http::Response answer_for_page(const http::Request& request, const Documents& ask);

class StatusSite {
public:
    /// `cache` must outlive the site.
    StatusSite(SnapshotReader& cache, std::string version);

    /// What /status.json serves.
    std::string json();

private:
    SnapshotReader& cache_;
    std::string version_;
    LossOutlook outlook_;
};

} // namespace mmm::monitoring
