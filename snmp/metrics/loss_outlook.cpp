// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "snmp/metrics/loss_outlook.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/tools/adapters/scheduler.h"
#include "snmp/writer_forecast.h"

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

namespace mmm::monitoring {

namespace {

/// Lag and positions change a forecast without a change of any state.
constexpr std::chrono::seconds outlook_renewal{15};
/// Older forecasts are left over from an earlier visit to the page.
constexpr std::chrono::seconds outlook_expiry{120};
constexpr std::chrono::seconds simulation_budget{10};
/// Rules with dates change the scheduler's answer without a change of the CIB.
constexpr std::int64_t simulation_lasts_seconds = 300;
/// The database and a failover come first.
constexpr int outlook_niceness = 10;

std::string shape_of(const OutlookInput& input)
{
    const auto& now = input.situation;
    auto shape = cat(
        now.roles.writer(), " ", static_cast<int>(now.roles.mode), " ", to_text(input.writer_loss));
    for (const auto& node : now.cluster.status.nodes) {
        shape += cat(" ", node.name, node.online ? "+" : "-");
    }
    for (const auto& host : now.roles.hosts) {
        shape += cat(" ", to_text(host.state));
    }
    return shape;
}

/// Also the nodes that only vote: their loss may cost the quorum.
std::vector<std::string> nodes_that_can_fail(const model::LossSituation& now)
{
    std::vector<std::string> names;
    for (const auto& node : now.cluster.status.nodes) {
        if (node.member && node.online) {
            names.push_back(node.name);
        }
    }
    std::ranges::sort(names);
    const auto writer = now.roles.writer();
    std::stable_partition(
        names.begin(), names.end(), [&](const std::string& name) { return name == writer; });
    return names;
}

/// The first tag of a CIB has its version, which each change raises.
std::string simulation_key(const std::string& cib, const model::LossQuestion& question)
{
    return cat(
        cib.substr(0, cib.find('>')),
        " ",
        join(question.failing, ","),
        question.quorate ? " quorate " : " inquorate ",
        wall_clock() / simulation_lasts_seconds);
}

Result<model::Schedule> run_simulation(
    const std::string& tools, const std::string& cib, const model::LossQuestion& question)
{
    const auto xml =
        cluster::simulate_loss(tools, cib, question, Deadline::after(simulation_budget));
    RETURN_IF_ERROR(xml);
    return cluster::parse_schedule(*xml);
}

} // namespace

LossOutlook::LossOutlook(std::string tools)
    : tools_(std::move(tools))
{
}

std::optional<Outlook> LossOutlook::get(const OutlookInput& input)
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
        running_ = std::async(
            std::launch::async, calculate, tools_, input, last_ ? last_->schedules : Schedules());
    }
    return holds ? std::optional(last_->outlook) : std::nullopt;
}

LossOutlook::Round
LossOutlook::calculate(const std::string& tools, const OutlookInput& input, const Schedules& known)
{
    // On Linux this lowers the priority of this thread alone, and of the programs that it starts.
    ::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), outlook_niceness);
    Round made{.shape = shape_of(input), .begun = Deadline::Clock::now()};
    made.outlook.taken_at = input.taken_at;
    const auto schedule = [&](const model::LossQuestion& question) -> Result<model::Schedule> {
        RETURN_IF_ERROR(input.cib);
        const auto key = simulation_key(*input.cib, question);
        const auto found = known.find(key);
        auto answer =
            found == known.end() ? run_simulation(tools, *input.cib, question) : found->second;
        if (answer) {
            made.schedules.emplace(key, answer);
        }
        return answer;
    };
    for (const auto& node : nodes_that_can_fail(input.situation)) {
        const std::vector<std::string> lost{node};
        made.outlook.losses.push_back(model::forecast_loss(
            input.situation,
            lost,
            schedule(model::question_of_loss(input.situation, lost)),
            local_time_and_zone));
    }
    return made;
}

} // namespace mmm::monitoring
