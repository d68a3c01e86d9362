// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/writer/power_loss.h"
#include "lib/model/writer/promotion_obstacles.h"
#include "lib/node/binlog_archive.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/memory/recorder.h"
#include "ocf-agent/mysql/replication/closing.h"
#include "ocf-agent/mysql/replication/decisions.h"
#include "ocf-agent/mysql/replication/lost_writer.h"
#include "ocf-agent/mysql/replication/own_log.h"
#include "ocf-agent/mysql/replication/plan_runner.h"
#include "ocf-agent/mysql/replication/promotion_inputs.h"
#include "ocf-agent/mysql/replication/put_off.h"
#include "ocf-agent/mysql/replication/salvage.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/disk_room.h"
#include "ocf-agent/mysql/server/hung_server.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <poll.h>

#include <algorithm>
#include <chrono>
#include <variant>
#include <vector>

namespace mmm::mysql {

namespace {

using ocf::Outcome;

constexpr int promotion_retry_ms = 500;
constexpr std::chrono::milliseconds put_off_reserve{10000};

constexpr std::string_view opened_by_hand =
    " was open for writes without being promoted: closing it; find out who set read_only=OFF";

Outcome failed(const Error& error)
{
    return Outcome::failure(ocf::ExitCode::generic, cat("could not promote: ", error.message));
}

/// Asks further when the first answer is no, or that something may be missing.
model::Decision
decide(const ocf::Call& call, const Settings& settings, db::Server& server, PromotionInputs& inputs)
{
    if (!inputs.unproven &&
        model::needs_acknowledgements(inputs.self, inputs.peers, inputs.rules)) {
        inputs.unproven = read_unproven(call);
    }
    const auto unproven = inputs.unproven.value_or(model::UnprovenHosts());
    const auto doubt = [&] {
        return model::doubt_after_power_loss(inputs.self, inputs.peers, inputs.rules, unproven);
    };
    auto decision = model::plan_promotion(inputs.self, inputs.peers, inputs.rules);
    const auto* first = std::get_if<model::Plan>(&decision);
    if (first != nullptr && !first->may_lose() && !doubt()) {
        return decision;
    }
    gather_more(call, inputs);
    decision = model::plan_promotion(inputs.self, inputs.peers, inputs.rules);
    if (std::holds_alternative<model::Refusal>(decision) &&
        pass_over_harmless_writes(call, settings, server, inputs.self, inputs.peers)) {
        decision = model::plan_promotion(inputs.self, inputs.peers, inputs.rules);
    }
    auto* plan = std::get_if<model::Plan>(&decision);
    const auto lasting = plan != nullptr ? doubt() : std::nullopt;
    if (lasting && inputs.rules.loss_accepted.empty()) {
        return model::Refusal{.reason = *lasting, .may_pass = true};
    }
    if (lasting) {
        plan->accepted_loss.push_back(cat("accepted ", inputs.rules.loss_accepted, ": ", *lasting));
    }
    return decision;
}

struct Decided {
    PromotionInputs inputs;
    model::Decision decision;
};

/// Of those that were asked somebody has not told all, begins to apply what this host
/// lacks, since it was told of this promotion, or was opened by hand, which its own monitor ends.
/// Not one whose server does not run: the cluster starts it only when this action has ended. A
/// demoted server that does not answer has ended, too: else it would be closed, and would answer.
bool may_learn_more(const ocf::Environment& environment, const PromotionInputs& inputs)
{
    const auto& peers = inputs.peers;
    const auto& lists = environment.lists;
    const auto may_tell_more = [&lists](const model::HostFacts& peer) {
        const bool ends =
            contains(lists.stop, peer.name) || (contains(lists.demote, peer.name) && !peer.facts);
        const bool runs = !ends || contains(lists.start, peer.name);
        return runs && (!peer.facts || peer.unread || !peer.facts->read_only);
    };
    const auto is_about_to_apply = [&](const model::HostFacts& peer) {
        return peer.facts && model::plan_salvage(peer) &&
               !inputs.self.facts->held().covers(peer.facts->unapplied());
    };
    return model::applying_host(peers) || std::ranges::any_of(peers, may_tell_more) ||
           std::ranges::any_of(peers, is_about_to_apply);
}

/// A host that does not answer may just be starting. Waiting for it here is cheaper than to fail:
/// that would restart this server.
Result<Decided>
decide_patiently(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    const auto lost_writer = outlast_lost_writer(call, settings);
    if (!lost_writer) {
        return lost_writer.error();
    }
    auto peers = call.environment.running_peers();
    if (*lost_writer) {
        peers.push_back(**lost_writer);
    }
    const auto patience = call.deadline.within(call.environment.timeout / 6);
    for (bool told = false;; told = true) {
        auto inputs = gather_promotion_inputs(call, settings, server, peers);
        if (!inputs) {
            return std::move(inputs).error();
        }
        if (auto completed = complete_inputs(call, settings, server, *inputs); !completed) {
            return std::move(completed).error();
        }
        auto decision = decide(call, settings, server, *inputs);
        const auto* refusal = std::get_if<model::Refusal>(&decision);
        if (refusal == nullptr || !refusal->may_pass ||
            !may_learn_more(call.environment, *inputs) || patience.passed()) {
            return Decided{std::move(*inputs), std::move(decision)};
        }
        if (!told) {
            log::warning(cat("waiting with the promotion: ", refusal->reason));
        }
        ::poll(nullptr, 0, promotion_retry_ms);
    }
}

/// Those that the cluster does not run: nobody asked them.
std::vector<std::string> absent_hosts(const PromotionInputs& inputs)
{
    std::vector<std::string> absent;
    for (const auto& host : inputs.rules.hosts) {
        const bool asked =
            std::ranges::find(inputs.peers, host, &model::HostFacts::name) != inputs.peers.end();
        if (!asked && host != inputs.self.name) {
            absent.push_back(host);
        }
    }
    return absent;
}

model::WriterRecord
record_of(const Settings& settings, const PromotionInputs& inputs, const model::ServerFacts& opened)
{
    const auto& last = inputs.rules.record;
    model::WriterRecord record;
    record.move = last ? last->move + 1 : 1;
    record.writer = inputs.self.name;
    record.identity = opened.identity;
    record.durability = settings.durability;
    record.opened = opened.executed;
    record.opened_place = opened.binlog_place;
    record.former = last ? last->writer : "";
    record.former_place = opened.link ? opened.link->executed_place : model::LogPlace{};
    record.opened_at_ms = wall_clock_ms();
    record.absent = absent_hosts(inputs);
    record.events = inputs.rules.events;
    return record;
}

model::WriterRecord tell_of_opening(
    const ocf::Call& call,
    const Settings& settings,
    const Decided& decided,
    const model::ServerFacts& opened)
{
    auto record = record_of(settings, decided.inputs, opened);
    tell_opening_place(
        call, record, opened, std::get<model::Plan>(decided.decision), decided.inputs);
    update_agent_state(call.environment.resource, [&](AgentState& state) {
        state.writer = call.environment.node;
        state.closed_since_ms = 0;
        state.quarantine.reset();
        // Whom this host followed before it may well be the next writer, to be followed anew.
        state.followed.clear();
        state.followed_address.clear();
        state.settled_promotion.clear();
    });
    return record;
}

/// What takes too long can still be put off then.
ocf::Call in_good_time(ocf::Call call)
{
    call.deadline = call.deadline.minus(std::min(call.environment.timeout / 4, put_off_reserve));
    return call;
}

/// Closes the server if it is open, and tells why at the level of a warning. True when it was open.
Result<bool> close_if_open(
    const ocf::Call& call, const Settings& settings, db::Server& server, std::string_view why)
{
    const auto facts = server.read_facts();
    if (!facts || facts->read_only) {
        return facts ? Result(false) : facts.error();
    }
    log::warning(cat(call.environment.node, why));
    auto closed = close_writer(call, settings, server, {});
    return closed ? Result(true) : std::move(closed).error();
}

/// An open server counts as the writer, and would keep the cluster from taking the role away. Until
/// it does that, the writer's address may be here.
Outcome put_off(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostProgress& work)
{
    if (auto closed = close_if_open(call, settings, server, opened_by_hand); !closed) {
        return failed(closed.error());
    }
    for (;;) {
        auto outcome = put_off_promotion(call, settings, work);
        const auto was_open = close_if_open(call, settings, server, opened_by_hand);
        if (!was_open) {
            return failed(was_open.error());
        }
        if (!*was_open || outcome.code == ocf::ExitCode::success || call.deadline.passed()) {
            return outcome;
        }
    }
}

/// Of relay log from before a restart, which is applied by position: only the plan tells how far.
std::optional<model::HostProgress>
find_unsalvaged(const model::Plan& plan, const model::ServerFacts& facts)
{
    const auto salvages = [](const model::Step& step) {
        return std::holds_alternative<model::ApplyKeptRelayLog>(step);
    };
    if (std::ranges::none_of(plan.steps, salvages)) {
        return std::nullopt;
    }
    for (const auto& step : plan.steps) {
        if (const auto* wait = std::get_if<model::WaitUntilApplied>(&step)) {
            const auto now = wall_clock();
            return model::progress_of(
                {.since = now, .goal = wait->transactions, .goal_place = {}}, facts, now);
        }
    }
    return std::nullopt;
}

/// What another host had more may take just as long to be applied here.
Outcome put_off_or_fail(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::Plan& plan,
    const Error& error)
{
    const auto facts =
        error.code == Errc::timeout ? server.read_facts() : Result<model::ServerFacts>(error);
    if (!facts) {
        return failed(error);
    }
    if (const auto work = model::find_unapplied(*facts, wall_clock())) {
        return put_off(call, settings, server, *work);
    }
    const auto rest = find_unsalvaged(plan, *facts);
    if (!rest) {
        return failed(error);
    }
    auto outcome = put_off(call, settings, server, *rest);
    log::failure(end_salvage_in_time(call, settings, *rest));
    return outcome;
}

/// That is no reason to restart a server which still applies what it received: a long statement
/// would begin anew.
Outcome refuse(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::Refusal& refusal,
    const model::ServerFacts& facts)
{
    if (refusal.quarantine) {
        update_agent_state(call.environment.resource, [&](AgentState& state) {
            state.quarantine = refusal.reason;
        });
    }
    const auto work = model::find_unapplied(facts, wall_clock());
    if (!work) {
        return failed(Error{Errc::refused, refusal.reason});
    }
    log::warning(cat("waiting with the promotion: ", refusal.reason));
    return put_off(call, settings, server, *work);
}

/// Another master runs and is not on its way out. Its score may have passed that of this host
/// during the promotion, and the cluster would move the role again before a dampened score arrives.
bool has_rival(const ocf::Environment& environment, const Settings& settings)
{
    const auto& lists = environment.lists;
    return std::ranges::any_of(settings.masters, [&](const std::string& master) {
        const bool stays = contains(lists.unpromoted, master) && !contains(lists.stop, master);
        return master != environment.node && (stays || contains(lists.start, master));
    });
}

/// From the decision on.
Outcome become_writer(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    if (auto halted = halt_salvage(call, server); !halted) {
        return failed(halted.error());
    }
    auto decided = decide_patiently(call, settings, server);
    if (!decided) {
        return failed(decided.error());
    }
    if (const auto* refusal = std::get_if<model::Refusal>(&decided->decision)) {
        return refuse(call, settings, server, *refusal, *decided->inputs.self.facts);
    }
    const auto& plan = std::get<model::Plan>(decided->decision);
    if (decided->inputs.self.facts->offline_mode) {
        log::warning(
            "offline_mode is ON here and keeps clients out: turning it off for the writer");
    }
    const auto work = outlast_applier(call, server, *decided->inputs.self.facts);
    if (!work || *work) {
        return work ? put_off(call, settings, server, **work) : failed(work.error());
    }
    auto done = run_plan(plan, in_good_time(call), settings, server);
    if (!done) {
        return put_off_or_fail(call, settings, server, plan, done.error());
    }
    forget_lease_end(call.environment.resource);
    const auto record =
        tell_of_opening(call, settings, *decided, *done ? **done : *decided->inputs.self.facts);
    if (auto log = server.read_binary_log()) {
        const bool has_left_out = std::ranges::any_of(plan.steps, [](const auto& step) {
            return std::holds_alternative<model::LeaveOutNumbers>(step);
        });
        remember_writing(call.environment.resource, settings.datadir, *log, record, has_left_out);
    }
    // Until it tells its score, a former writer that comes back could be preferred to it.
    record_move(call, record, plan, [=] { judge_at_once(call, settings); });
    if (has_rival(call.environment, settings)) {
        log::failure(claim_writers_score(call));
    }
    const auto position = record.opened.to_text();
    log::notice(
        cat(call.environment.node,
            " is the writer, at ",
            position.empty() ? "an empty binary log" : position));
    return Outcome::success();
}

/// What somebody writes into a server that was opened by hand, no proof covers. And a host whose
/// promotion has failed must not look like the writer.
Outcome promote_closed_server(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    const auto& resource = call.environment.resource;
    if (read_agent_state(resource).writer != call.environment.node) {
        auto closed = close_if_open(call, settings, server, opened_by_hand);
        if (!closed) {
            return failed(closed.error());
        }
    }
    auto outcome = become_writer(call, settings, server);
    if (outcome.code != ocf::ExitCode::success) {
        update_agent_state(resource, [](AgentState& state) { state.writer.clear(); });
        auto closed = close_if_open(
            call, settings, server, " is closed again, because its promotion has failed");
        if (!closed) {
            log::error(closed.error().message); // the demotion that follows ends the server
        }
    }
    return outcome;
}

} // namespace

ocf::Outcome promote(const ocf::Call& call)
{
    if (call.environment.promotable && !call.environment.lists.present) {
        return failed(Error{
            Errc::refused,
            "the cluster did not say which other hosts run (notify=true is missing), so that "
            "nobody can be asked what they hold"});
    }
    note_action(call.environment.resource); // the writer's lease begins before the first monitor
    const auto settings = settings_of(call.parameters);
    const auto lock = lock_replication(call.environment.resource, call.deadline);
    if (!lock) {
        return failed(lock.error());
    }
    if (!has_room(settings.datadir)) {
        return failed(Error{
            Errc::refused,
            cat("no room is left in ", settings.datadir, "; make room, or promote another host")});
    }
    const auto pid = find_server(settings);
    if (!pid) {
        return failed(Error{Errc::unreachable, "the server does not run"});
    }
    // The cluster waits for this action, whatever the daemon tells it; another host may do better.
    const Error hangs{Errc::timeout, "the server does not answer"};
    if (is_known_to_hang(call.environment.resource, settings, *pid)) {
        return failed(hangs);
    }
    const HangWatch watch(
        call.environment.resource, *pid, [&hangs] { ocf::end_at_once(failed(hangs)); });
    auto server = connect_local(settings, call.deadline, patience_with_clients);
    if (!server) {
        return failed(server.error());
    }
    return promote_closed_server(call, settings, **server);
}

} // namespace mmm::mysql
