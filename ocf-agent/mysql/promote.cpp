// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/checks/data_jobs.h"
#include "ocf-agent/mysql/following/salvage.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/memory/events.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/memory/recorder.h"
#include "ocf-agent/mysql/promotion/promotion.h"
#include "ocf-agent/mysql/promotion/put_off.h"
#include "ocf-agent/mysql/promotion/refusal.h"
#include "ocf-agent/mysql/promotion/unopened.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/disk_room.h"
#include "ocf-agent/mysql/server/hung_server.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/steps/client_drain.h"
#include "ocf-agent/mysql/steps/plan_runner.h"
#include "ocf-agent/mysql/steps/worker_care.h"

#include <algorithm>
#include <chrono>
#include <utility>
#include <variant>

namespace mmm::mysql {

namespace {

using ocf::Outcome;

constexpr std::chrono::milliseconds put_off_reserve{10000};

void log_phase(int number, std::string_view what)
{
    constexpr int phases = 6;
    log::info(cat("promotion, phase ", number, " of ", phases, ": ", what));
}

/// Keeps time in reserve, so that a promotion that takes too long can still be postponed.
ocf::Call in_good_time(ocf::Call call)
{
    call.deadline = call.deadline.minus(std::min(call.environment.timeout / 4, put_off_reserve));
    return call;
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

Outcome end_unopened(
    const ocf::Call& call, const Settings& settings, db::Server& server, const Promotion& promotion)
{
    const auto& choice = promotion.choice;
    const auto& refusal = std::get<model::Refusal>(choice.decision);
    if (refusal.quarantine) {
        log::failure(set_quarantine(call.environment.resource, refusal.reason));
    }
    if (!choice.work) {
        return outlasts_refusal(call, promotion.inputs, refusal)
                   ? put_off_closed(call, settings, server, refusal.reason)
                   : promotion_failed(Error{Errc::refused, refusal.reason});
    }
    log::warning(cat("the promotion is waiting: ", refusal.reason));
    return put_off_closed(call, settings, server, *choice.work);
}

void announce(
    const ocf::Call& call,
    const Settings& settings,
    const model::WriterRecord& term,
    bool has_stayed_open)
{
    forget_lease_end(call.environment.resource);
    // Until it tells its score, a former writer that comes back could be preferred to this host.
    tell_of_move(call, term, has_stayed_open, [=] {
        if (const auto seen = look_and_judge(call, settings, {}); !seen) {
            // Clients may have taken all connections already, and would keep the monitors out too.
            log::warning(seen.error().message);
            log::failure(claim_writers_score(call));
        }
    });
    if (has_rival(call.environment, settings)) {
        log::failure(claim_writers_score(call));
    }
    const auto position = term.opened.to_text();
    log::notice(cat(
        term.writer, " is the writer, at ", position.empty() ? "an empty binary log" : position));
}

/// `is_writable`: the server is still writable from this host's last term, so the plan opens
/// nothing.
Result<model::WriterRecord> record_term(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const Promotion& promotion,
    bool is_writable)
{
    if (is_writable) {
        return begin_term(call, settings, server, promotion, *promotion.inputs.self.facts);
    }
    const auto facts = server.read_facts();
    auto term = facts ? begin_term(call, settings, server, promotion, *facts) : facts.error();
    return term ? std::move(term)
                : std::move(term).error().during(
                      cat("could not ", to_text(model::Step(model::OpenForWrites{}))));
}

/// The failed writer was a replica of this host. If MySQL still has that connection when semi-sync
/// is enabled, it listens there for a second before it hears a replica that has connected since
/// (Ack_receiver::run).
void drop_failed_writer(db::Server& server, const model::PromotionInputs& inputs)
{
    const auto& facts = *inputs.self.facts;
    const auto& last = inputs.rules.record;
    if (facts.family != model::ServerFamily::mysql || facts.semi_sync.source_enabled ||
        !facts.link || !last || last->writer == inputs.self.name) {
        return;
    }
    const auto writer = std::ranges::find(inputs.peers, last->writer, &model::HostFacts::name);
    const auto source =
        std::ranges::find(inputs.peers, facts.link->source_host, &model::HostFacts::address);
    const auto answers = [&](auto peer) { return peer != inputs.peers.end() && peer->facts; };
    if (answers(writer) || answers(source)) {
        return;
    }
    const auto ended = server.end_log_readers({facts.link->source_host, last->writer});
    if (!ended) {
        log::warning(ended.error().message);
    } else if (*ended > 0) {
        log::info(cat("ended the replication connection that ", last->writer, " has left behind"));
    }
}

/// MariaDB's sessions are ended when it opens (mariadb_domain.h). In a switchover there is time to
/// let their requests end first.
bool drains_its_readers(const ocf::Call& call, const model::PromotionInputs& inputs)
{
    const auto& last = inputs.rules.record;
    if (inputs.self.facts->family != model::ServerFamily::mariadb || !last) {
        return false;
    }
    const auto writer = std::ranges::find(inputs.peers, last->writer, &model::HostFacts::name);
    const auto& resource = call.environment.resource;
    if (writer == inputs.peers.end() || !writer->facts) {
        // After `pcs node standby` it has stopped by now, and reports that as it would a failure.
        return !read_agent_state(resource).role.heard_closing.empty();
    }
    return !ClusterMemory(resource).reports_failure(
        last->writer, call.deadline.within(hearsay_budget));
}

/// The whole promotion. Clients can write only from phase 4 on.
Outcome become_writer(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    log_phase(1, "check the other hosts, and verify that no committed transaction is missing");
    retry_failed_worker(settings.resource, server);
    const auto halted = halt_salvage(call, server);
    const auto promotion = halted ? decide_patiently(call, settings, server) : halted.error();
    if (!promotion) {
        return promotion_failed(promotion.error());
    }
    if (promotion->choice.next != model::PromotionChoice::Next::open) {
        return end_unopened(call, settings, server, *promotion);
    }
    const auto& plan = std::get<model::Plan>(promotion->choice.decision);
    const auto& facts = *promotion->inputs.self.facts;
    if (facts.read_only &&
        read_host_notes(settings.resource).value_or({}).would_reuse_gtids(facts.identity)) {
        return promotion_failed(
            Error{
                Errc::refused,
                "the server was started outside the cluster after a crash, and could give the "
                "GTIDs "
                "of lost transactions to new ones; the cluster restarts it with a new "
                "server_uuid"});
    }
    if (facts.offline_mode) {
        log::warning(
            "offline_mode is ON on this host and keeps clients out: turning it off for the writer");
    }
    const auto give_up = [&](const Error& error) {
        return put_off_or_fail(call, settings, server, plan, error);
    };

    log_phase(2, "apply the transactions that this host lacks");
    drop_failed_writer(server, promotion->inputs);
    const auto work = outlast_applier(call, server, facts);
    if (!work || *work) {
        return work ? put_off_closed(call, settings, server, **work)
                    : promotion_failed(work.error());
    }
    const auto call_with_reserve = in_good_time(call);
    PlanRun steps(plan, call_with_reserve, settings, server);
    if (const auto applied = steps.run_before<model::OpenForWrites>(); !applied) {
        return give_up(applied.error());
    }

    auto gate = drains_its_readers(call, promotion->inputs) ? drain_readers(settings, server)
                                                            : std::nullopt;

    log_phase(3, "record this host as the writer in the cluster's configuration");
    const bool is_writable = steps.is_done();
    const auto term = record_term(call, settings, server, *promotion, is_writable);
    if (!term) {
        return give_up(term.error());
    }

    log_phase(4, "make the server writable");
    if (const auto opened = steps.run_before<model::TakeOverEvents>(); !opened) {
        return give_up(opened.error());
    }

    if (facts.skips_missing_rows && !is_writable) {
        reset_memory_tables(settings, server, call.deadline.within(std::chrono::seconds(15)));
    }

    if (gate) { // before the writer's address arrives
        log::failure(std::exchange(gate, std::nullopt)->allow({.new_connections = true}));
    }

    log_phase(5, "let the replicas replicate from this host");
    announce(call, settings, *term, is_writable);

    // Last, because there may be thousands of events.
    log_phase(6, "start the scheduled events");
    const auto done = steps.run_rest();
    return done ? Outcome::success() : give_up(done.error());
}

/// What somebody writes into a server that was opened by hand, no proof covers. And a host whose
/// promotion has failed must not look like the writer.
Outcome promote_closed_server(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    const auto& resource = call.environment.resource;
    if (read_agent_state(resource).role.writer != call.environment.node) {
        auto closed = close_if_open(call, settings, server, opened_by_hand);
        if (!closed) {
            return promotion_failed(closed.error());
        }
    }
    auto outcome = become_writer(call, settings, server);
    if (outcome.code != ocf::ExitCode::success) {
        log::failure(change_role(resource, &model::Role::is_closed));
        note_event(
            resource, {0, call.environment.node, outcome.reason.value_or("could not promote")});
        auto closed = close_if_open(
            call, settings, server, " is read-only again, because its promotion has failed");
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
        return promotion_failed(
            Error{
                Errc::refused,
                "the cluster did not say which other hosts run (notify=true is missing), so their "
                "transactions cannot be checked"});
    }
    note_action(call.environment.resource); // the writer's lease begins before the first monitor
    const auto settings = settings_of(call.parameters);
    const auto lock = lock_replication(call.environment.resource, call.deadline);
    if (!lock) {
        return promotion_failed(lock.error());
    }
    if (!has_room(settings.datadir)) {
        return promotion_failed(
            Error{
                Errc::refused,
                cat("no disk space is left in ",
                    settings.datadir,
                    "; free some, or promote another host")});
    }
    const auto pid = find_server(settings);
    if (!pid) {
        return promotion_failed(Error{Errc::unreachable, "the server does not run"});
    }
    // The cluster waits for this action, whatever the daemon tells it; another host may do better.
    const Error hangs{Errc::timeout, "the server does not answer"};
    if (is_known_to_hang(call.environment.resource, settings, *pid)) {
        return promotion_failed(hangs);
    }
    const HangWatch watch(
        call.environment.resource, *pid, [&hangs] { ocf::end_at_once(promotion_failed(hangs)); });
    auto server = connect_local(settings, call.deadline, patience_with_clients);
    if (!server) {
        return promotion_failed(server.error());
    }
    return promote_closed_server(call, settings, **server);
}

} // namespace mmm::mysql
