// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/rehearsal_replies.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/json.h"
#include "mmm-compat/mmm_control/replies.h"

#include <algorithm>

namespace mmm::control {

namespace {

using model::LossForecast;
using model::Outcome;
using model::ProofForecast;

std::string headline_of(const LossForecast& forecast)
{
    const auto where = cat(
        forecast.writer,
        forecast.writer == forecast.writer_before ? " would stay the writer" : " would take over");
    switch (forecast.outcome) {
    case Outcome::survives:
        return where;
    case Outcome::loses:
        return cat(where, ", and WRITES COULD BE LOST");
    case Outcome::stops:
        return "WRITES WOULD STOP";
    case Outcome::unknown:
        break;
    }
    return "it is NOT KNOWN whether writes would go on";
}

std::string schedule_in_words(const LossForecast& forecast)
{
    if (!forecast.is_scheduled) {
        return "not known";
    }
    const auto fences =
        forecast.fenced.empty() ? "" : cat("fences ", join(forecast.fenced, " and "), ", ");
    if (forecast.writer.empty()) {
        return cat(fences, "leaves no writer");
    }
    return forecast.writer == forecast.writer_before
               ? cat(fences, "leaves the writer on ", forecast.writer)
               : cat(fences, "promotes ", forecast.writer);
}

struct ProofWords {
    std::string_view for_programs;
    std::string_view for_people;
};

ProofWords words_of(ProofForecast proof)
{
    switch (proof) {
    case ProofForecast::not_needed:
        return {"not_needed", "not needed"};
    case ProofForecast::holds:
        return {"holds", "would verify that the new writer has all committed transactions"};
    case ProofForecast::has_gaps:
        return {
            "has_gaps",
            "could not verify that the new writer has all committed transactions "
            "(durability=available promotes it anyway)"};
    case ProofForecast::refused:
        return {"refused", "the agent would refuse the promotion"};
    case ProofForecast::unknown:
        break;
    }
    return {"unknown", "not known"};
}

std::string risk_in_words(const LossForecast& forecast)
{
    if (!forecast.at_risk) {
        return "not known";
    }
    if (!forecast.at_risk->empty()) {
        return join(*forecast.at_risk, "; ");
    }
    return forecast.proof == ProofForecast::has_gaps
               ? "nothing, as long as semi-sync replication stays active as it is now"
               : "nothing";
}

std::string time_in_words(const LossForecast& forecast)
{
    if (!forecast.away) {
        return forecast.outcome == Outcome::stops ? "until a host is back, or an operator acts"
                                                  : "not known";
    }
    const auto& away = *forecast.away;
    const auto more = join(away.unmeasured, ", and ");
    if (away.parts.empty()) {
        return more.empty() ? "no interruption" : more;
    }
    return cat(
        "about ",
        std::max(std::chrono::round<std::chrono::seconds>(away.about).count(), std::int64_t{1}),
        " s (",
        join(away.parts, ", "),
        ")",
        more.empty() ? "" : cat(", and ", more));
}

std::string forecast_in_words(const LossForecast& forecast)
{
    auto text =
        cat("If ", join(forecast.lost, " and "), " died now, ", headline_of(forecast), ".\n");
    const auto add = [&text](std::string_view label, const std::string& line) {
        text += cat("  ", label, ": ", line, "\n");
    };
    const auto& votes = forecast.votes;
    add("votes", votes ? cat(votes->left, " left, ", votes->needed, " needed") : "not known");
    add("Pacemaker", schedule_in_words(forecast));
    if (forecast.proof != ProofForecast::not_needed) {
        const auto reasons = join(forecast.proof_reasons, "; ");
        add("data check",
            cat(words_of(forecast.proof).for_people, reasons.empty() ? "" : ": ", reasons));
    }
    add("could be lost", risk_in_words(forecast));
    add("without writes", time_in_words(forecast));
    for (const auto& finding : forecast.objections) {
        add("because", model::to_text(finding));
    }
    for (const auto& finding : forecast.warnings) {
        add("warning", model::to_text(finding));
    }
    return text;
}

Json forecast_as_json(const LossForecast& forecast)
{
    const auto& votes = forecast.votes;
    const auto& away = forecast.away;
    return Json::object(
        {{"lost", forecast.lost},
         {"outcome", to_text(forecast.outcome)},
         {"writer_before", Json::text_or_null(forecast.writer_before)},
         {"writer", Json::text_or_null(forecast.writer)},
         {"quorum", votes ? votes->is_quorum() : Json()},
         {"fenced", forecast.is_scheduled ? forecast.fenced : Json()},
         {"proof", words_of(forecast.proof).for_programs},
         {"proof_reasons", forecast.proof_reasons},
         {"could_be_lost", forecast.at_risk},
         {"without_writes_ms", away ? away->about.count() : Json()},
         {"not_measured", away ? away->unmeasured : std::vector<std::string>()},
         {"objections", Json::array(forecast.objections, model::remark_json)},
         {"warnings", Json::array(forecast.warnings, model::remark_json)}});
}

std::string writes_in_words(const std::optional<std::uint64_t>& lost)
{
    return lost ? cat(*lost, " writes lost") : "not known whether writes were lost";
}

std::string step_in_words(const model::DrillStep& step, const model::DrillPlan& plan)
{
    const auto what =
        step.what == "return"
            ? cat("return of ", plan.writer)
            : cat(step.what, ", ", step.from, " -> ", step.to.empty() ? "nobody" : step.to);
    return cat(
        what,
        ": ",
        step.without_writes ? cat(step.without_writes->count(), " ms without writes")
                            : "writes did not resume",
        ", ",
        writes_in_words(step.lost));
}

Json step_as_json(const model::DrillStep& step)
{
    return Json::object(
        {{"step", step.what},
         {"from", Json::text_or_null(step.from)},
         {"to", Json::text_or_null(step.to)},
         {"without_writes_ms", step.without_writes ? step.without_writes->count() : Json()},
         {"lost", step.lost}});
}

} // namespace

std::string forecasts_reply(const std::vector<LossForecast>& forecasts)
{
    std::vector<std::string> texts;
    texts.reserve(forecasts.size());
    for (const auto& forecast : forecasts) {
        texts.push_back(forecast_in_words(forecast));
    }
    return join(texts, "\n");
}

std::string forecasts_json(const std::vector<LossForecast>& forecasts)
{
    return Json::object({{"forecasts", Json::array(forecasts, forecast_as_json)}}).spaced();
}

std::string
drill_question(const model::DrillPlan& plan, const LossForecast& forecast, const std::string& probe)
{
    const auto blow =
        plan.kind == model::DrillKind::move
            ? cat("moves the writer from ", plan.writer, " to ", plan.successor)
            : cat(plan.kind == model::DrillKind::kill ? "KILLS THE SERVER of the writer "
                                                      : "FENCES (reboots) the writer's host ",
                  plan.writer,
                  ", lets ",
                  plan.successor,
                  " take over, waits for ",
                  plan.writer);
    return cat(
        forecast_in_words(forecast),
        "The drill ",
        blow,
        ", and moves the writer back. Clients lose their connections twice. A test client writes "
        "into ",
        probe,
        ".");
}

std::string drill_reply(const model::DrillResult& result)
{
    auto text =
        cat(result.has_passed() ? "OK: " : "ERROR: ",
            "The drill of ",
            local_time_and_zone(result.begun_at),
            result.has_passed() ? " has passed" : " has not passed",
            ": ",
            result.acknowledged,
            " writes acknowledged through ",
            result.way,
            ", ",
            writes_in_words(result.lost()),
            ".\n");
    for (const auto& step : result.steps) {
        text += cat("  ", step_in_words(step, result.plan), "\n");
    }
    text +=
        cat("  failed requests of a client that connects for each: ", result.failed_requests, "\n");
    for (const auto& problem : result.problems) {
        text += cat("  ", problem, "\n");
    }
    return text + (result.writer.empty() ? "  no writer was found\n"
                                         : cat("  the writer is ", result.writer, "\n"));
}

std::string drill_json(const model::DrillResult& result)
{
    const auto lost = result.lost();
    return Json::object({{"passed", result.has_passed()},
                         {"time", result.begun_at},
                         {"way", result.way},
                         {"acknowledged", result.acknowledged},
                         {"failed_requests", result.failed_requests},
                         {"lost", lost},
                         {"steps", Json::array(result.steps, step_as_json)},
                         {"writer", Json::text_or_null(result.writer)},
                         {"problems", result.problems}})
        .spaced();
}

} // namespace mmm::control
