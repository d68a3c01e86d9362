// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/forecast/drill_plan.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/tools/model/control/move_plan.h"

#include <algorithm>
#include <array>
#include <variant>

namespace mmm::model {

namespace {

std::optional<std::string>
obstacle_to_drill(const DrillPlan& plan, const LossSituation& now, const std::string& node)
{
    const auto* successor = now.roles.find_host(plan.successor);
    if (successor == nullptr || successor->state != HostState::online) {
        return cat(plan.successor, " is not ONLINE. Next: mmm_control why ", plan.successor);
    }
    switch (plan.kind) {
    case DrillKind::move: {
        const auto move = plan_move(now.cluster.status, now.roles, plan.role, plan.successor);
        const auto* done = std::get_if<AlreadyDone>(&move);
        const auto* sentence = done != nullptr ? &done->sentence : std::get_if<std::string>(&move);
        return sentence == nullptr ? std::nullopt
                                   : std::optional(cat("move_role would answer: ", *sentence));
    }
    case DrillKind::kill:
        if (node != plan.writer) {
            return cat(
                "the writer's server can only be killed from the writer's host. Next: run the "
                "drill on ",
                plan.writer);
        }
        break;
    case DrillKind::fence:
        if (!now.cluster.status.stonith_enabled) {
            return "fencing is off (stonith-enabled=false). Next: configure fencing";
        }
        if (node == plan.writer) {
            return cat(
                "the drill would fence the host that it runs on. Next: run the drill on ",
                plan.successor);
        }
        break;
    }
    return std::nullopt;
}

} // namespace

Result<DrillPlan> plan_drill(
    DrillKind kind, const LossSituation& now, const LossForecast& forecast, const std::string& node)
{
    const auto role = std::ranges::find_if(now.roles.roles, &ClusterRole::follows_promoted);
    if (forecast.writer_before.empty() || role == now.roles.roles.end()) {
        return Error{Errc::refused, "there is no writer. Next: mmm_control why"};
    }
    if (forecast.outcome != Outcome::survives) {
        return Error{
            Errc::refused,
            cat("the forecast for the loss of ",
                forecast.writer_before,
                " is \"",
                to_text(forecast.outcome),
                "\". Next: mmm_control plan lose ",
                forecast.writer_before)};
    }
    const auto address = std::ranges::find(role->addresses, false, &RoleAddress::is_resource);
    DrillPlan plan{
        .kind = kind,
        .role = role->name,
        .writer = forecast.writer_before,
        .successor = forecast.writer,
        .address = address == role->addresses.end() ? std::string() : address->address};
    if (auto obstacle = obstacle_to_drill(plan, now, node)) {
        return Error{Errc::refused, *std::move(obstacle)};
    }
    return plan;
}

std::string privilege_beyond_read_only(const std::vector<std::string>& privileges)
{
    constexpr std::array<std::string_view, 4> mighty{
        "ALL PRIVILEGES", "SUPER", "READ_ONLY ADMIN", "CONNECTION_ADMIN"};
    const auto found = std::ranges::find_first_of(privileges, mighty);
    return found == privileges.end() ? std::string() : *found;
}

std::chrono::milliseconds longest_pause(std::span<const ProbeWrite> writes)
{
    std::int64_t longest = 0;
    for (std::size_t i = 1; i < writes.size(); ++i) {
        longest = std::max(longest, writes[i].at_ms - writes[i - 1].at_ms);
    }
    return std::chrono::milliseconds(longest);
}

std::vector<std::uint64_t>
missing_writes(std::span<const ProbeWrite> writes, std::vector<std::uint64_t> rows)
{
    std::ranges::sort(rows);
    std::vector<std::uint64_t> missing;
    for (const auto& write : writes) {
        if (!std::ranges::binary_search(rows, write.number)) {
            missing.push_back(write.number);
        }
    }
    return missing;
}

std::optional<std::uint64_t> DrillResult::lost() const
{
    std::uint64_t all = 0;
    for (const auto& step : steps) {
        if (!step.lost) {
            return std::nullopt;
        }
        all += *step.lost;
    }
    return all;
}

} // namespace mmm::model
