// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Holds what mmm_control would have forecast against what the agent decides in each promotion.
#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/host/host_reason.h"
#include "lib/model/promotion/late_records.h"
#include "lib/tools/model/forecast/loss_forecast.h"
#include "ocf-agent/mysql/promotion/promotion.h"
#include "tests/simulation/forecast_view.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <variant>

namespace simulation {

namespace {

using mmm::model::ProofForecast;

ProofForecast proof_of(const mmm::model::Decision& decision)
{
    const auto* plan = std::get_if<mmm::model::Plan>(&decision);
    if (plan == nullptr) {
        return ProofForecast::refused;
    }
    return plan->may_lose() ? ProofForecast::has_gaps : ProofForecast::holds;
}

std::vector<std::string> reasons_of(const mmm::model::Decision& decision)
{
    const auto* refusal = std::get_if<mmm::model::Refusal>(&decision);
    return refusal != nullptr ? std::vector{refusal->reason}
                              : std::get<mmm::model::Plan>(decision).possible_loss;
}

std::string in_words(ProofForecast proof, const std::vector<std::string>& reasons)
{
    if (proof == ProofForecast::holds) {
        return "a promotion without a loss";
    }
    return mmm::cat(
        proof == ProofForecast::refused ? "a refusal (" : "a possible loss (",
        mmm::join(reasons, "; "),
        ")");
}

/// The agent knows something that it has not reported yet, or that it has only seen while it
/// waited: that a host has dropped its relay log.
bool has_unreported_news(const mmm::model::PromotionInputs& inputs, const ToldValues& told)
{
    using mmm::model::NotesReport;
    const auto& self = inputs.self.name;
    const auto& own = inputs.rules.reports.at(self);
    const auto reported = NotesReport::parse(told.of("notes", self));
    const auto reason =
        mmm::model::parse_reason(told.of("why", self), told.of("reason", self)).kind;
    const auto is_unreported = [&](const auto& unproven) {
        return told.of("unproven", unproven.first).empty() &&
               !NotesReport::parse(told.of("notes", unproven.first)).is_unproven;
    };
    return own.knows_data != reported.knows_data || own.is_unproven != reported.is_unproven ||
           (own.last_term != reported.last_term &&
            inputs.rules.records == mmm::model::Records::outdated) ||
           inputs.self.quarantined != (reason == mmm::model::HostReason::quarantine) ||
           !inputs.rules.local_writes.empty() || // its next monitor would quarantine it
           std::ranges::any_of(inputs.rules.unproven, is_unreported);
}

/// Whether the candidate's own files can account for an `outcome` other than the forecast's.
bool do_own_files_explain(
    const mmm::model::PromotionInputs& inputs, ProofForecast forecast, ProofForecast outcome)
{
    const mmm::model::PromotionView view{inputs.self, inputs.peers, inputs.rules};
    const bool was_writer = view.was_writer(inputs.self.name);
    if (outcome < forecast) {
        // Its binary log can show that what it wrote while it was read-only has changed no data.
        const auto strict = plan_promotion(inputs.self, inputs.peers, inputs.rules);
        return was_writer || proof_of(strict) == forecast;
    }
    return outcome == ProofForecast::has_gaps &&
           ((was_writer && (inputs.rules.writer_lost_end || inputs.rules.has_lost_own)) ||
            is_another_promoted_since(view));
}

void compare_with_forecast(
    const mmm::ocf::Call& call, const mmm::mysql::Promotion& promotion, const ToldValues& told)
{
    const auto& inputs = promotion.inputs;
    if (!inputs.unread_memory.empty() || !inputs.rules.loss_accepted.empty()) {
        return;
    }
    const auto forecast = forecast_promotion(told, call.environment.lists.demote, inputs);
    const auto outcome = proof_of(promotion.choice.decision);
    const auto reasons = reasons_of(promotion.choice.decision);
    // The time that the last writer gets to come back is a warning of the forecast.
    const bool has_warned = outcome == ProofForecast::refused &&
                            std::ranges::any_of(forecast.warnings, [&](const auto& warning) {
                                return warning.cause == reasons.front();
                            });
    if (forecast.proof == outcome || forecast.proof == ProofForecast::unknown || has_warned ||
        has_unreported_news(inputs, told) ||
        do_own_files_explain(inputs, forecast.proof, outcome)) {
        return;
    }
    world().judge.blame(
        mmm::cat(
            "the forecast for ",
            inputs.self.name,
            " was ",
            in_words(forecast.proof, forecast.proof_reasons),
            ", but its agent decided on ",
            in_words(outcome, reasons)));
}

} // namespace

} // namespace simulation

namespace mmm::mysql {

/// The agent's decide_patiently(), by another name: see CMakeLists.txt.
Result<Promotion>
decide_without_forecast(const ocf::Call& call, const Settings& settings, db::Server& server);

Result<Promotion>
decide_patiently(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    const auto before = simulation::ToldValues::now();
    auto promotion = decide_without_forecast(call, settings, server);
    // Of a value that has changed meanwhile, nobody knows which version the agent has read.
    // Nor can a forecast know that the fenced writer rejoins now, which erases the fencing's trace.
    const auto is_unprobed = [](const auto& host) {
        const auto& pacemaker = simulation::world().pacemaker;
        return pacemaker.is_member(*host) && !pacemaker.history_of(*host).contains("lrm_rsc_op");
    };
    const bool awaits_probe = promotion && !promotion->inputs.rules.possible_writer.empty() &&
                              std::ranges::any_of(simulation::world().hosts, is_unprobed);
    if (promotion && !awaits_probe && before == simulation::ToldValues::now()) {
        simulation::compare_with_forecast(call, *promotion, before);
    }
    return promotion;
}

} // namespace mmm::mysql
