// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "snmp/metrics/loss_outlook.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"

#include <sys/resource.h>
#include <unistd.h>

#include <utility>

namespace mmm::monitoring {

namespace {

/// Lag and positions change a forecast without a change of any state.
constexpr std::chrono::seconds outlook_renewal{15};
/// Older forecasts are left over from an earlier visit to the page.
constexpr std::chrono::seconds outlook_expiry{120};
constexpr std::chrono::seconds simulation_budget{10};
/// The database and a failover come first.
constexpr int outlook_niceness = 10;

std::string shape_of(const model::ClusterSnapshot& now)
{
    auto shape = cat(now.roles.writer(), to_text(now.roles.mode), to_text(now.assessment.failover));
    for (const auto& node : now.cluster.status.nodes) {
        shape += cat(" ", node.name, node.online ? "+" : "-");
    }
    for (const auto& host : now.roles.hosts) {
        shape += cat(" ", to_text(host.state));
    }
    return shape;
}

} // namespace

std::optional<Outlook>
LossOutlook::get(const model::ClusterSnapshot& input, const Observer& observer)
{
    if (running_.valid() &&
        running_.wait_for(std::chrono::seconds::zero()) == std::future_status::ready) {
        last_ = running_.get();
    }
    const auto now = Deadline::Clock::now();
    const bool holds =
        last_ && last_->shape == shape_of(input) && now - last_->begun < outlook_expiry;
    if (!running_.valid() && (!holds || now - last_->begun >= outlook_renewal)) {
        // The thread gets copies, and so shares nothing with the thread that serves.
        auto own = last_ ? last_->observer : observer;
        own.take_cib_of(observer);
        running_ = std::async(std::launch::async, calculate, input, std::move(own));
    }
    return holds ? std::optional(last_->outlook) : std::nullopt;
}

LossOutlook::Round LossOutlook::calculate(const model::ClusterSnapshot& input, Observer observer)
{
    // On Linux this lowers the priority of this thread alone, and of the programs that it starts.
    ::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), outlook_niceness);
    Round made{shape_of(input), Deadline::Clock::now(), {input.taken_at}, std::move(observer)};
    for (const auto& node : model::nodes_to_lose(input.cluster, input.roles)) {
        if (input.cluster.status.find_node(node)->online) {
            const auto schedule = made.observer.schedule(
                model::question_of_loss(input, {node}), Deadline::after(simulation_budget));
            made.outlook.losses.push_back(
                model::forecast_loss(input, {node}, schedule, local_time_and_zone));
        }
    }
    return made;
}

} // namespace mmm::monitoring
