// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Puts the agent's own decision before the servers as they would be after the loss.
#include "lib/base/cat.h"
#include "lib/model/following/place_plans.h"
#include "lib/model/promotion/decide.h"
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
    } else if (host.facts && host.name == at.forecast.writer_before) {
        host.facts->read_only = true;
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
                "mmm_control plan lose, as root");
            is_seen = false;
        }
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
    const auto stalled = std::ranges::find_if(at.servers, [&](const HostFacts& host) {
        return host.name != candidate.name && !at.is_lost(host.name) && is_receiving(host) &&
               !host.facts->link->applier_running && host.bystander.empty() && !host.quarantined;
    });
    if (stalled == at.servers.end()) {
        return false;
    }
    at.object(
        Outcome::unknown,
        stalled->name,
        cat("its replication SQL thread is stopped, so ",
            candidate.name,
            " would refuse its promotion if the last commit reached only ",
            stalled->name),
        cat("mmm_control why ", stalled->name));
    return true;
}

/// Why the refusal may not be the last word; empty when it is.
std::string
doubt_of_refusal(const LossCase& at, const HostFacts& self, const std::vector<HostFacts>& peers)
{
    if (at.rules.record && at.rules.record->writer == self.name) {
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
        if (std::holds_alternative<Plan>(plan_promotion(other, others, at.rules))) {
            return cat("the cluster would then try ", host.name, ", which may become the writer");
        }
    }
    return {};
}

void foresee_opening(LossCase& at, const PromotionInputs& inputs, const Plan& plan)
{
    const auto& roles = at.now.roles;
    const auto* last = at.rules.record ? roles.find_host(at.rules.record->writer) : nullptr;
    const bool may_return = last != nullptr && last->reachable && !at.is_lost(last->name);
    const auto decision =
        decide_opening(inputs, plan, {may_return, roles.without_replica.continues()});
    if (const auto* wait = std::get_if<Refusal>(&decision)) {
        at.warn("writer", wait->reason);
    } else {
        at.opens_alone = std::get<Plan>(decision).opens_alone;
    }
}

} // namespace

void foresee_promotion(LossCase& at)
{
    auto& forecast = at.forecast;
    forecast.proof = ProofForecast::unknown;
    if (!is_all_seen(at) || is_left_to_chance(at, *at.answer_of(forecast.writer))) {
        return;
    }
    auto self = as_after_loss(at, *at.answer_of(forecast.writer));
    const auto* reported = at.now.roles.find_host(self.name);
    self.quarantined = reported != nullptr && reported->why() == HostReason::quarantine;
    std::vector<HostFacts> peers;
    for (const auto& host : at.servers) {
        if (host.name != self.name) {
            peers.push_back(as_after_loss(at, host));
        }
        if (host.name == forecast.writer_before && host.facts && !at.is_lost(host.name)) {
            at.rules.closed = host.facts->executed;
        }
    }
    if (!self.facts->uses_gtid && at.rules.record) { // places count in the log at that address
        const auto* last = at.now.roles.find_host(at.rules.record->writer);
        at.rules.last_writer_address = last == nullptr ? "" : last->address;
    }
    const auto decision = plan_promotion(self, peers, at.rules);
    if (const auto* plan = std::get_if<Plan>(&decision)) {
        forecast.proof = plan->may_lose() ? ProofForecast::has_gaps : ProofForecast::holds;
        forecast.proof_reasons = plan->possible_loss;
        foresee_opening(at, {self, peers, at.rules}, *plan);
        return;
    }
    const auto doubt = doubt_of_refusal(at, self, peers);
    forecast.proof = ProofForecast::refused;
    forecast.proof_reasons = {std::get<Refusal>(decision).reason};
    at.object(
        doubt.empty() ? Outcome::stops : Outcome::unknown,
        self.name,
        cat("would refuse its promotion", doubt.empty() ? "" : cat("; but ", doubt)),
        cat("fix the cause of the refusal while all hosts are up; mmm_control plan lose ",
            join(forecast.lost, " "),
            " shows it"),
        {"failover_unverifiable", "one_copy", "agent_locked_out"});
}

} // namespace mmm::model
