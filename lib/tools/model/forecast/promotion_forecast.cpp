// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Puts the agent's own decision before the servers as they would be after the loss.
#include "lib/base/cat.h"
#include "lib/model/following/place_plans.h"
#include "lib/model/promotion/decide.h"
#include "lib/tools/model/control/remembered_rules.h"
#include "lib/tools/model/forecast/loss_case.h"

#include <variant>

namespace mmm::model {

namespace {

bool is_receiving(const HostFacts& host)
{
    return host.facts && host.facts->link && host.facts->link->receiver == Receiver::running;
}

HostFacts as_after_loss(const LossCase& at, HostFacts host)
{
    const auto* writer = at.answer_of(at.forecast.writer_before);
    if (at.is_lost(host.name)) {
        host.facts.reset();
        host.denied = host.unread = false;
        host.error = "it is lost";
    } else if (is_receiving(host) && writer != nullptr && at.is_lost(writer->name)) {
        auto& link = *host.facts->link;
        // Replicas that keep up differ only by the moments at which they were read.
        if (!host.facts->uses_gtid && link.applier_running && at.keeps_up(host)) {
            link.received_place = link.executed_place = writer->facts->binlog_place;
        }
        link.receiver = host.replicates_from(*writer) ? Receiver::connecting : link.receiver;
    }
    return host;
}

/// False, with objections, when something that the agent would see cannot be seen from here.
bool is_all_seen(LossCase& at)
{
    bool is_seen = true;
    for (const auto& host : at.now.roles.hosts) {
        if (!at.survives(host) && host.name != at.forecast.writer) {
            continue;
        }
        const auto asked = std::ranges::find(at.servers, host.name, &HostFacts::name);
        const auto* answer = at.answer_of(host.name);
        if (answer == nullptr) {
            // The agent gets the same refusal, and decides on that.
            if (asked == at.servers.end() || !asked->denied || host.name == at.forecast.writer) {
                at.miss(host.name);
                is_seen = false;
            }
            continue;
        }
        const auto& link = answer->facts->link;
        if (link && link->stands_still() && !link->relay_log_read &&
            !answer->facts->unapplied().empty()) {
            at.object(
                Outcome::unknown,
                host.name,
                "its relay log was not read",
                advise("{}, as root", to_run("mmm_control plan lose")));
            is_seen = false;
        }
    }
    if (const auto& unread = at.promotion.unread_memory; is_seen && !unread.empty()) {
        at.object(
            Outcome::unknown,
            "cluster",
            unread,
            at.now.unlisted ? "pcs node attribute" : "try again, as root");
        return false;
    }
    return is_seen;
}

/// Which replica gets the writer's very last commit is chance. It matters where one of them can
/// hand on nothing.
bool is_left_to_chance(LossCase& at, const HostFacts& candidate)
{
    if (!at.is_lost(at.forecast.writer_before) || !at.keeps_up(candidate)) {
        return false;
    }
    const auto& peers = at.promotion.peers;
    const auto stalled = std::ranges::find_if(peers, [&](const HostFacts& host) {
        const auto* reported = at.now.roles.find_host(host.name);
        return host.facts && is_receiving(*at.answer_of(host.name)) &&
               !host.facts->link->applier_running && host.bystander.empty() &&
               (reported == nullptr || reported->state != HostState::awaiting_recovery);
    });
    if (stalled == peers.end()) {
        return false;
    }
    at.object(
        Outcome::unknown,
        stalled->name,
        cat("its replication SQL thread is stopped, so ",
            candidate.name,
            " would refuse its promotion if the last commit reached only ",
            stalled->name),
        to_run("mmm_control why {}", stalled->name));
    return true;
}

/// A last writer that has lost transactions cannot vouch for its replicas, and only it knows that.
bool may_own_files_refuse(LossCase& at)
{
    const auto& self = at.promotion.self;
    auto rules = at.promotion.rules;
    rules.writer_lost_end = true;
    if (!rules.record || rules.record->writer != self.name ||
        std::holds_alternative<Plan>(plan_promotion(self, at.promotion.peers, rules))) {
        return false;
    }
    at.object(
        Outcome::unknown,
        self.name,
        "it was the last writer, and its promotion depends on the agent's state files in "
        "/var/lib/mmm-ha, which this forecast does not read",
        to_run("mmm_control why {}", self.name));
    return true;
}

/// Why the refusal may not be the last word; empty when it is.
std::string doubt_of_refusal(const LossCase& at)
{
    const auto& self = at.promotion.self;
    const auto& peers = at.promotion.peers;
    const auto& rules = at.promotion.rules;
    if (rules.record && rules.record->writer == self.name) {
        return "the agent's state files in /var/lib/mmm-ha, which this forecast does not read, may "
               "show that the host has all committed transactions";
    }
    if (!self.facts->uses_gtid && host_ahead(self, peers) != nullptr) {
        return "without GTIDs, only a real promotion shows whether the host can fetch the missing "
               "transactions";
    }
    for (const auto& host : at.now.roles.hosts) {
        if (host.name == self.name || !at.survives(host) || host.promotion_score.value_or(0) <= 0) {
            continue;
        }
        auto others = peers;
        const auto next = std::ranges::find(others, host.name, &HostFacts::name);
        if (next == others.end() || !next->facts) {
            continue;
        }
        const auto other = std::exchange(*next, self);
        if (std::holds_alternative<Plan>(plan_promotion(other, others, rules))) {
            return cat("the cluster would then try ", host.name, ", which may become the writer");
        }
    }
    return {};
}

void foresee_opening(LossCase& at, const Plan& plan)
{
    const auto& roles = at.now.roles;
    const auto& term = at.promotion.rules.record;
    const auto* last = term ? roles.find_host(term->writer) : nullptr;
    const bool may_return = last != nullptr && last->reachable && !at.is_lost(last->name);
    const auto decision =
        decide_opening(at.promotion, plan, {may_return, roles.without_replica.continues()});
    if (const auto* wait = std::get_if<Refusal>(&decision)) {
        at.warn("writer", wait->reason);
    } else {
        at.opens_alone = std::get<Plan>(decision).opens_alone;
    }
}

} // namespace

PromotionInputs inputs_after_loss(const LossCase& at)
{
    HostFacts candidate;
    candidate.name = at.forecast.writer;
    std::vector<HostFacts> peers;
    for (const auto& host : at.servers) {
        (host.name == candidate.name ? candidate : peers.emplace_back()) = as_after_loss(at, host);
    }
    const auto& now = at.now;
    return foresee_inputs(
        now.cluster,
        now.roles,
        now.unlisted,
        std::move(candidate),
        std::move(peers),
        at.forecast.lost);
}

void foresee_promotion(LossCase& at)
{
    auto& forecast = at.forecast;
    forecast.proof = ProofForecast::unknown;
    if (!is_all_seen(at) || is_left_to_chance(at, *at.answer_of(forecast.writer))) {
        return;
    }
    const auto& self = at.promotion.self;
    const auto decision = plan_promotion(self, at.promotion.peers, at.promotion.rules);
    if (const auto* plan = std::get_if<Plan>(&decision)) {
        if (may_own_files_refuse(at)) {
            return;
        }
        forecast.proof = plan->may_lose() ? ProofForecast::has_gaps : ProofForecast::holds;
        forecast.proof_reasons = plan->possible_loss;
        foresee_opening(at, *plan);
        return;
    }
    const auto doubt = doubt_of_refusal(at);
    forecast.proof = ProofForecast::refused;
    forecast.proof_reasons = {std::get<Refusal>(decision).reason};
    at.object(
        doubt.empty() ? Outcome::stops : Outcome::unknown,
        self.name,
        cat("would refuse its promotion", doubt.empty() ? "" : cat("; but ", doubt)),
        advise(
            "fix the cause of the refusal while all hosts are up; {} shows it",
            to_run("mmm_control plan lose {}", join(forecast.lost, " "))),
        {"failover_unverifiable", "one_copy", "agent_locked_out"});
}

} // namespace mmm::model
