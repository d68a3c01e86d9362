// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/preview.h"

#include "lib/base/cat.h"
#include "lib/base/json.h"
#include "lib/tools/model/control/move_preview.h"
#include "mmm-compat/mmm_control/move_role.h"

#include <optional>
#include <utility>
#include <variant>
#include <vector>

namespace mmm::control {

namespace {

/// What "plan move_role --json" says besides the role and the host.
struct MoveOutlook {
    std::string_view outcome = "moves";
    std::string from = {};
    std::vector<Json> steps = {};
    std::vector<std::string> objections = {};
    std::optional<std::string> waits_for = {};
    std::vector<std::string> possible_loss = {};
    std::vector<std::string> not_known = {};
    std::vector<std::string> versions = {};

    void add_steps(const std::string& host, const std::vector<model::Step>& list)
    {
        for (const auto& step : list) {
            steps.push_back(Json::object({{"host", host}, {"step", model::to_text(step)}}));
        }
    }
};

std::string outlook_json(const Command& command, const MoveOutlook& outlook)
{
    return Json::object({{"role", command.arguments.at(0)},
                         {"from", Json::text_or_null(outlook.from)},
                         {"to", command.arguments.at(1)},
                         {"outcome", outlook.outcome},
                         {"steps", outlook.steps},
                         {"objections", outlook.objections},
                         {"waits_for", outlook.waits_for},
                         {"possible_loss", outlook.possible_loss},
                         {"not_known", outlook.not_known},
                         {"versions", outlook.versions}})
        .spaced();
}

MoveOutlook outlook_of(const model::MovePlan& plan, const model::MoveSituation& situation)
{
    MoveOutlook outlook{
        .from = plan.from,
        .objections = model::find_objections(situation),
        .waits_for = model::reason_to_wait(situation),
        .not_known = model::find_gaps(situation),
        .versions = model::describe_followers(model::find_followers(situation))};
    if (!outlook.objections.empty()) {
        outlook.outcome = "refused";
    } else if (outlook.waits_for) {
        outlook.outcome = "waits";
    } else if (!situation.rules_error.empty()) {
        outlook.outcome = "unknown";
    }
    for (const auto& host : situation.others) {
        if (host.name == situation.writer && host.facts) {
            outlook.add_steps(host.name, model::plan_demotion(*host.facts, plan.host).steps);
        }
    }
    const auto decision = model::preview_promotion(situation);
    if (const auto* promotion = decision ? std::get_if<model::Plan>(&*decision) : nullptr) {
        outlook.add_steps(plan.host, promotion->steps);
        auto& loss = outlook.possible_loss;
        loss = promotion->accepted_loss;
        loss.append_range(promotion->possible_loss);
    }
    return outlook;
}

/// move_role would answer `reply` at once. Both forms end with the same status.
Reply preview_without_move(const Command& command, Reply reply)
{
    if (!command.json || reply.exit_status != 0) {
        return reply;
    }
    MoveOutlook outlook{.outcome = reply.is_refusal ? "refused" : "stays"};
    if (reply.is_refusal) {
        outlook.objections.push_back(reply.output);
    }
    reply.output = outlook_json(command, outlook);
    return reply;
}

} // namespace

Reply plan_move_role(const CommandLine& line, const CommandContext& context, const Limits& limits)
{
    const auto& command = *line.command;
    auto decided = decide_move(line, context, limits);
    if (auto* reply = std::get_if<Reply>(&decided.decision)) {
        return preview_without_move(command, std::move(*reply));
    }
    const auto& look = decided.look;
    const auto& plan = std::get<model::MovePlan>(decided.decision);
    const auto& host = command.arguments.at(1);
    const auto heading =
        cat("Plan: move role '",
            command.arguments.at(0),
            "' from '",
            plan.from,
            "' to '",
            host,
            "'. Nothing is changed.\n");
    if (plan.kind != model::MovePlan::Kind::writer) {
        return Reply{
            command.json
                ? outlook_json(command, {.from = plan.from})
                : cat(heading, "the cluster moves the addresses; no database server is changed\n")};
    }
    const auto situation = context.servers.observe_move(
        look.cluster, look.roles, plan, Deadline::after(limits.servers));
    if (situation) {
        const auto outlook = outlook_of(plan, *situation);
        return Reply{
            .output = command.json ? outlook_json(command, outlook)
                                   : cat(heading, model::render_preview(plan, *situation)),
            .is_bad_news = !outlook.objections.empty() || !situation->rules_error.empty()};
    }
    const auto versions =
        model::describe_followers(model::sort_followers(model::series_of_hosts(look.roles), host));
    const auto unasked = cat("the servers were not asked: ", situation.error().message);
    const MoveOutlook unknown{
        .outcome = "unknown", .from = plan.from, .not_known = {unasked}, .versions = versions};
    return Reply{
        .output =
            command.json
                ? outlook_json(command, unknown)
                : cat(heading,
                      versions.empty() ? "" : cat("versions:\n  ", join(versions, "\n  "), "\n"),
                      "Pacemaker's state does not prevent the move\nnot known: ",
                      unasked,
                      "\n"),
        .is_bad_news = true};
}

} // namespace mmm::control
