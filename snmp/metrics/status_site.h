// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The status page of "mmm_metrics --listen": its files, and the JSON that the page draws.
#pragma once

#include "lib/http/http_server.h"
#include "lib/tools/model/monitoring/status_view.h"
#include "snmp/metrics/loss_outlook.h"
#include "snmp/snapshot_reader.h"

#include <optional>
#include <string>

namespace mmm::monitoring {

class StatusSite {
public:
    /// `cache` must outlive the site. `tools` is the directory of Pacemaker's programs.
    StatusSite(SnapshotCache& cache, std::string tools, std::string version);

    /// Serves /, /status.css, /status.js and /status.json; any other path gets 404. Only the JSON
    /// looks at the cluster.
    http::Response answer(const http::Request& request);

private:
    /// Reads what a snapshot lacks, once for each snapshot.
    void renew(const model::ClusterSnapshot& snapshot);
    std::string json();

    SnapshotCache& cache_;
    std::string tools_;
    std::string version_;
    LossOutlook outlook_;
    std::optional<unsigned> generation_; ///< of the snapshot that the next two are made of
    OutlookInput input_;
    model::StatusView view_;
};

} // namespace mmm::monitoring
