// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Commits and the replicas that acknowledge them: what would be missing, and who would be left.
#include "lib/base/cat.h"
#include "lib/model/following/follow_by_gtid.h"
#include "lib/model/promotion/proof.h"
#include "lib/tools/model/forecast/loss_case.h"

#include <algorithm>
#include <limits>

namespace mmm::model {

namespace {

/// How many of the writer's transactions the best of the surviving hosts lacks.
std::string count_of_unreplicated(const LossCase& at, const ServerFacts& writer)
{
    constexpr auto none = std::numeric_limits<std::uint64_t>::max();
    auto least = none;
    for (const auto& host : at.servers) {
        if (host.facts && !at.is_lost(host.name) && why_no_source(*host.facts).empty()) {
            least = std::min(least, writer.executed.of_writers().count_beyond(host.facts->held()));
        }
    }
    return least == none || least == 0 ? std::string() : cat(" (", least, " transactions now)");
}

std::vector<Remark> risks_of_lost_writer(const LossCase& at, const HostFacts* writer)
{
    const auto& name = at.forecast.writer_before;
    std::vector<Remark> risks;
    if (writer != nullptr) {
        const auto& waits = writer->facts->semi_sync;
        if (!waits.source_active || (waits.replicas == 0 && !at.is_lossless())) {
            risks.push_back(
                {name,
                 cat("the last commits of ",
                     name,
                     ", which do not wait for a semi-sync acknowledgement",
                     count_of_unreplicated(at, *writer->facts)),
                 waits.available
                     ? advise("let a replica catch up: {}", to_run("mmm_control checks"))
                     : "load the plugins of semi-synchronous replication"});
        }
    }
    for (const auto& host : at.now.roles.hosts) {
        const auto* answer = at.answer_of(host.name);
        const bool acknowledges = answer == nullptr || answer->facts->semi_sync.replica_enabled;
        if (host.name != name && at.is_lost(host.name) && host.running && host.bystander.empty() &&
            acknowledges) {
            risks.push_back(
                {host.name,
                 cat("the last commits of ",
                     name,
                     ", if only ",
                     host.name,
                     " has acknowledged them"),
                 cat("make sure that ", name, " and ", host.name, " cannot fail together")});
        }
    }
    if (const auto* next = at.answer_of(at.forecast.writer)) {
        const std::vector<HostFacts> nobody;
        for (const auto& gap : gaps_of_set_up({*next, nobody, at.promotion.rules})) {
            risks.push_back(
                {next->name,
                 cat("committed transactions (", gap.what, ")"),
                 to_run("mmm_control why")});
        }
    }
    return risks;
}

/// From good to bad.
enum class Release { at_once, when_restarted, unknown, never };

struct Releaser {
    Release release = Release::never;
    std::string why_not = {};
};

Releaser judge_link(const LossCase& at, const HostFacts& replica)
{
    const auto& link = replica.facts->link;
    if (!link || link->receiver_errno != 0 || link->receiver == Receiver::connecting ||
        link->receiver == Receiver::waiting_for_room) {
        return {Release::never, "does not receive from the writer"};
    }
    if (link->receiver == Receiver::stopped || !replica.facts->semi_sync.replica_enabled) {
        return {Release::when_restarted};
    }
    return at.keeps_up(replica)
               ? Releaser{Release::at_once}
               : Releaser{Release::unknown, "is not confirmed to receive the writer's commits"};
}

Releaser judge_releaser(const LossCase& at, const Host& host)
{
    if (!at.survives(host)) {
        return {Release::never, at.is_lost(host.name) ? "is lost" : "has no running server"};
    }
    if (host.state == HostState::admin_offline) {
        return {Release::never, "is set offline"};
    }
    if (host.why() == HostReason::quarantine) {
        return {Release::never, "is quarantined"};
    }
    const auto* answer = at.answer_of(host.name);
    if (!host.bystander.empty() || (answer != nullptr && !answer->bystander.empty())) {
        return {Release::never, "is a bystander (sends no semi-sync acknowledgements)"};
    }
    if (std::ranges::contains(host.doubts, Trouble::no_notes, &Doubt::trouble)) {
        return {
            Release::never, "cannot write its state files (sends no semi-sync acknowledgements)"};
    }
    if (answer == nullptr) {
        return {Release::unknown, "could not be queried"};
    }
    if (!answer->facts->semi_sync.available || answer->facts->semi_sync.has_other_receivers) {
        return {Release::never, "cannot send semi-sync acknowledgements"};
    }
    if (at.is_takeover() && find_failed_login(host.doubts, at.forecast.writer) != nullptr) {
        return {Release::never, cat("cannot log in to ", at.forecast.writer)};
    }
    // A new writer gets new links, whatever has become of the old ones.
    return at.is_takeover() ? Releaser{Release::at_once} : judge_link(at, *answer);
}

/// What a replica's applier can cost a takeover, though the agent ends what it can.
void foresee_hold_up(LossCase& at, const HostFacts& replica, bool is_only_releaser, TimeAway& away)
{
    constexpr std::chrono::seconds long_work{5};
    const auto found = at.now.times.hold_ups.find(replica.name);
    if (found == at.now.times.hold_ups.end() || !replica.facts->link) {
        return;
    }
    const auto& hold_up = found->second;
    const auto& name = replica.name;
    const bool must_stop = is_only_releaser && !can_move_receiver(*replica.facts);
    if (hold_up.lock != ApplierHoldUp::Lock::none) {
        at.warn(
            name,
            cat("a client's lock blocks its replication SQL thread; the agent would kill the "
                "client sessions on this host if ",
                must_stop ? "commits waited for this host, or if " : "",
                "only this host had the last commit"),
            "if a backup is running on this host, expect to repeat it after a failover");
        return;
    }
    const bool is_behind = replica.facts->link->lag_seconds.value_or(0) >= long_work.count() &&
                           !replica.facts->unapplied().empty();
    if (hold_up.busy_for < long_work && !is_behind) {
        return;
    }
    if (must_stop) {
        away.unmeasured.push_back(
            cat("the time until the replication SQL thread of ",
                name,
                " has rolled back or finished its transaction"));
    }
    away.unmeasured.push_back(
        cat("the time in which ",
            name,
            " applies its backlog, if no other host receives the last commit"));
}

void warn_of_failed_logins(LossCase& at)
{
    for (const auto& host : at.now.roles.hosts) {
        for (const auto& doubt : host.doubts) {
            const auto to = doubt.trouble == Trouble::login ? doubt.about : "";
            const bool is_needed = to == at.forecast.writer || (host.name == at.forecast.writer &&
                                                                !to.empty() && !at.is_lost(to));
            if (at.is_takeover() && at.survives(host) && is_needed) {
                at.warn(host.name, doubt.text());
            }
        }
    }
}

TimeAway foresee_hold_ups(LossCase& at, const std::vector<std::string>& releasers)
{
    TimeAway away;
    const bool must_wait = at.is_lossless() && !at.now.roles.without_replica.continues();
    for (const auto& name : releasers) {
        foresee_hold_up(at, *at.answer_of(name), must_wait && releasers.size() == 1, away);
    }
    return away;
}

TimeAway foresee_going_alone(LossCase& at, const std::vector<std::string>& reasons)
{
    constexpr std::chrono::milliseconds time_to_record{1000};
    at.warn(
        at.forecast.writer,
        cat("would keep accepting writes without a replica, and hold their only copy "
            "(without_replica=continue): ",
            join(reasons, ", ")));
    if (at.opens_alone || at.now.roles.without_replica.alone == at.forecast.writer) {
        return {};
    }
    TimeAway away{time_to_record, {"1 s until the writer has recorded that it has no replica"}, {}};
    if (at.is_takeover()) {
        away.unmeasured.emplace_back(
            "the seconds that the writer gives a running replica to connect");
        return away;
    }
    if (const auto notice = at.now.times.notice) {
        away.about += *notice;
        away.parts.insert(away.parts.begin(), cat(notice->count(), " ms until Corosync notices"));
    } else {
        away.unmeasured.emplace_back("the time until Corosync notices");
    }
    if (at.now.cluster.status.nodes.size() == 2) {
        away.unmeasured.emplace_back("the time of fencing");
    }
    return away;
}

} // namespace

void foresee_missing_writes(LossCase& at)
{
    auto& forecast = at.forecast;
    if (forecast.writer_before.empty()) {
        if (forecast.proof == ProofForecast::has_gaps) {
            at.object(
                Outcome::loses,
                forecast.writer,
                "would become writable without verifying that it has all committed transactions",
                to_run("mmm_control why"));
        }
        if (forecast.proof == ProofForecast::has_gaps || forecast.proof == ProofForecast::holds) {
            forecast.at_risk = forecast.proof_reasons;
        }
        return;
    }
    if (!at.is_lost(forecast.writer_before)) {
        forecast.at_risk.emplace();
        return;
    }
    const auto* writer = at.answer_of(forecast.writer_before);
    const auto& term = at.promotion.rules.record;
    if (writer == nullptr &&
        (!term || term->durability != Durability::lossless || term->is_alone())) {
        at.miss(forecast.writer_before);
        return;
    }
    forecast.at_risk.emplace();
    for (auto& risk : risks_of_lost_writer(at, writer)) {
        forecast.at_risk->push_back(std::move(risk.cause));
        if (forecast.outcome != Outcome::stops) {
            at.object(
                Outcome::loses,
                risk.subject,
                "acknowledged writes could be lost",
                risk.next,
                at.other_hosts());
        }
    }
    if (forecast.at_risk->empty() && forecast.proof == ProofForecast::refused) {
        forecast.at_risk->push_back(
            cat("the transactions that could not be verified, if ",
                forecast.writer_before,
                " never comes back"));
    }
}

TimeAway foresee_acknowledgement(LossCase& at)
{
    warn_of_failed_logins(at);
    const auto& writer = at.forecast.writer;
    auto best = Release::never;
    std::vector<std::string> reasons;
    std::vector<std::string> releasers;
    for (const auto& host : at.now.roles.hosts) {
        if (host.name != writer) {
            const auto judged = judge_releaser(at, host);
            best = std::min(best, judged.release);
            reasons.push_back(cat(host.name, " ", judged.why_not));
            if (judged.release == Release::at_once) {
                releasers.push_back(host.name);
            }
        }
    }
    if (best == Release::at_once) {
        return at.is_takeover() ? foresee_hold_ups(at, releasers) : TimeAway{};
    }
    if (at.now.roles.without_replica.continues()) {
        return foresee_going_alone(at, reasons);
    }
    if (!at.is_lossless()) {
        const auto* open = at.answer_of(writer);
        const bool waits =
            open == nullptr || at.is_takeover() || open->facts->semi_sync.source_active;
        if (best == Release::never) {
            at.warn(
                writer,
                cat("would keep accepting writes without a semi-sync replica: ",
                    join(reasons, ", ")));
        }
        const auto timeout = at.now.times.acknowledgement_timeout;
        return waits
                   ? TimeAway{timeout, {cat(timeout.count(), " ms of acknowledgement_timeout")}, {}}
                   : TimeAway{};
    }
    if (best == Release::when_restarted) {
        return {
            {}, {}, {"the time until the agent has started a replica's replication I/O thread"}};
    }
    if (best == Release::unknown && !at.now.not_asked.empty()) {
        at.miss(writer);
        return {};
    }
    at.object(
        best == Release::never ? Outcome::stops : Outcome::unknown,
        writer,
        cat("with durability=lossless its commits ",
            best == Release::never ? "would" : "might",
            " wait for a replica: ",
            join(reasons, ", ")),
        cat("add or repair a semi-sync replica, or: pcs resource update ",
            at.now.roles.database,
            " durability=available"),
        at.other_hosts());
    return {};
}

} // namespace mmm::model
