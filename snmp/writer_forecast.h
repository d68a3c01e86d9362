// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether the cluster would survive the loss of its writer, as "mmm_control plan lose" would say
// it, from what a snapshot has looked at.
#pragma once

#include "lib/base/deadline.h"
#include "lib/tools/model/forecast/loss_forecast.h"
#include "lib/tools/model/monitoring/cluster_snapshot.h"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace mmm::monitoring {

/// The servers as a forecast takes them.
std::vector<model::HostFacts>
facts_of_hosts(const model::MmmView& roles, const model::ServersSeen& servers);

class WriterForecast {
public:
    /// `tools` is the directory of Pacemaker's and Corosync's programs. The scheduler is by far the
    /// dearest part, so its last answer is kept while the CIB stays the same; also in `memo_file`
    /// for the next process, unless that is empty.
    WriterForecast(std::string tools, std::string memo_file)
        : tools_(std::move(tools))
        , memo_file_(std::move(memo_file))
    {
    }

    /// Asks no server again.
    model::LossForecast make(
        const model::ClusterView& view,
        const model::MmmView& roles,
        const model::ServersSeen& servers);

private:
    Result<model::Schedule>
    schedule(const std::string& cib, const model::LossQuestion& question, Deadline deadline);

    std::string tools_;
    std::string memo_file_;
    std::string memo_; ///< a line that tells the question, and the answer
};

} // namespace mmm::monitoring
