// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether the cluster would survive the loss of its writer, as "mmm_control plan lose" would say
// it, from what a snapshot has looked at.
#pragma once

#include "lib/base/deadline.h"
#include "lib/model/forecast/loss_forecast.h"
#include "lib/model/monitoring/cluster_snapshot.h"

#include <chrono>
#include <optional>
#include <string>

namespace mmm::monitoring {

class WriterForecast {
public:
    /// `tools` is the directory of Pacemaker's and Corosync's programs. Asks no server again.
    model::LossForecast make(
        const std::string& tools,
        const model::ClusterView& view,
        const model::MmmView& roles,
        const model::ServersSeen& servers);

private:
    /// The scheduler is the dearest part, and gives the same answer to the same question.
    struct Answer {
        std::string cib;
        model::LossQuestion question;
        std::chrono::steady_clock::time_point until;
        model::Schedule schedule;
    };

    Result<model::Schedule> schedule(
        const std::string& tools,
        const std::string& cib,
        const model::LossQuestion& question,
        Deadline deadline);

    std::optional<Answer> last_;
};

} // namespace mmm::monitoring
