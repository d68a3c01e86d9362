// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The status page of "mmm_metrics --listen": its files, and the JSON that the page draws.
#pragma once

#include "lib/http/http_server.h"
#include "lib/tools/model/monitoring/status_view.h"
#include "lib/tools/observe/snapshot_reader.h"
#include "snmp/metrics/loss_outlook.h"

#include <string>

namespace mmm::monitoring {

class StatusSite {
public:
    /// `cache` must outlive the site.
    StatusSite(SnapshotReader& cache, std::string version);

    /// Serves /, /status.css, /status.js and /status.json; any other path gets 404. Only the JSON
    /// looks at the cluster.
    http::Response answer(const http::Request& request);

private:
    std::string json();

    SnapshotReader& cache_;
    std::string version_;
    LossOutlook outlook_;
};

} // namespace mmm::monitoring
