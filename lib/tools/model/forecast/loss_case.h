// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the parts of a forecast look at, and where they put their findings. Pure.
#pragma once

#include "lib/base/text.h"
#include "lib/model/promotion/decide.h"
#include "lib/tools/model/forecast/loss_forecast.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

namespace mmm::model {

struct LossCase {
    const LossSituation& now;
    const Schedule& schedule;
    LocalTime local_time;
    LossForecast forecast;
    /// What the agent of the next writer would go by after the loss.
    PromotionInputs promotion = {};
    /// Those of `now`, as the agent would be let in.
    std::vector<HostFacts> servers = {};
    bool opens_alone = false; ///< the next writer would wait for no replica from the start

    void object(
        Outcome outcome,
        std::string_view subject,
        std::string cause,
        NextStep next,
        std::vector<std::string> because = {})
    {
        forecast.outcome = std::max(forecast.outcome, outcome);
        if (now.roles.find_host(subject) != nullptr) {
            because.emplace_back(subject);
        }
        Remark finding{std::string(subject), std::move(cause), std::move(next), std::move(because)};
        if (!std::ranges::contains(forecast.objections, finding)) {
            forecast.objections.push_back(std::move(finding));
        }
    }

    void warn(std::string_view subject, std::string cause, NextStep next = {})
    {
        forecast.warnings.push_back({std::string(subject), std::move(cause), std::move(next)});
    }

    [[nodiscard]] std::vector<std::string> other_hosts() const
    {
        std::vector<std::string> names;
        for (const auto& host : now.roles.hosts) {
            if (!is_lost(host.name)) {
                names.push_back(host.name);
            }
        }
        return names;
    }

    [[nodiscard]] bool is_lost(std::string_view host) const
    {
        return contains(forecast.lost, host);
    }

    [[nodiscard]] bool is_takeover() const
    {
        return !forecast.writer.empty() && forecast.writer != forecast.writer_before;
    }

    /// True if commits wait for a replica without a time-out.
    [[nodiscard]] bool is_lossless() const
    {
        return promotion.rules.durability == Durability::lossless &&
               !now.roles.without_replica.is_still_available;
    }

    /// Null for a server that has not answered.
    [[nodiscard]] const HostFacts* answer_of(std::string_view host) const
    {
        const auto found = std::ranges::find(servers, host, &HostFacts::name);
        return found != servers.end() && found->facts ? &*found : nullptr;
    }

    /// Its server runs now, and the loss leaves it running.
    [[nodiscard]] bool survives(const Host& host) const
    {
        return host.running && host.reachable && !is_lost(host.name);
    }

    /// The forecast depends on a server that has not answered.
    void miss(const std::string& host);

    /// The replica has received what the writer had when that was read; false where either is
    /// silent.
    [[nodiscard]] bool keeps_up(const HostFacts& replica) const;
};

/// LossCase::promotion, from `servers`.
PromotionInputs inputs_after_loss(const LossCase& at);

/// Whether the host that the scheduler promotes would open.
void foresee_promotion(LossCase& at);

/// Which acknowledged writes would go with the lost hosts.
void foresee_missing_writes(LossCase& at);

/// Whether a replica would be left that releases the commits. Gives the time for which they would
/// wait for one.
TimeAway foresee_acknowledgement(LossCase& at);

/// The time of a takeover, from the death of the writer to the opening of the next one.
TimeAway foresee_takeover_time(const LossCase& at);

} // namespace mmm::model
