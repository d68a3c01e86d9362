// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/monitor_look.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/checks/data_jobs.h"
#include "ocf-agent/mysql/checks/monitor_checks.h"
#include "ocf-agent/mysql/following/other_site.h"
#include "ocf-agent/mysql/following/own_log.h"
#include "ocf-agent/mysql/following/peer_catch_up_job.h"
#include "ocf-agent/mysql/following/reconcile.h"
#include "ocf-agent/mysql/following/salvage.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/host/notes_watch.h"
#include "ocf-agent/mysql/host/power_notes.h"
#include "ocf-agent/mysql/host/reach.h"
#include "ocf-agent/mysql/host/report_check.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/memory/record_safety.h"
#include "ocf-agent/mysql/memory/recorder.h"
#include "ocf-agent/mysql/promotion/refusal.h"
#include "ocf-agent/mysql/server/disk_room.h"
#include "ocf-agent/mysql/server/server_work.h"
#include "ocf-agent/mysql/steps/client_locks.h"
#include "ocf-agent/mysql/steps/worker_care.h"
#include "ocf-agent/mysql/writer/writers_chores.h"
#include "ocf-agent/runtime/open_server.h"

#include <chrono>

namespace mmm::mysql {

namespace {

using ocf::ExitCode;
using ocf::Outcome;
using std::chrono::milliseconds;

/// In which the cluster takes the role from a writer that somebody has closed.
constexpr milliseconds time_to_move{6000};

/// Somebody opened a server that is not the writer. Two writers are worse than a refused write.
Result<> close_again(
    const ocf::Call& call, const Settings& settings, db::Server& server, model::ServerFacts& facts)
{
    log::error(
        cat(call.environment.node,
            " was writable without being promoted: making it read-only; find out who set "
            "read_only=OFF"));
    RETURN_IF_ERROR(server.close_for_writes(settings.kill_grace));
    facts.read_only = true;
    return {};
}

/// Left alone while another action or a follower in the background is at it.
void keep_replication(
    const ocf::Call& call, const Settings& settings, db::Server& server, model::HostFacts& self)
{
    if (current_order(call).kind == model::AdminOrder::Kind::offline) {
        return; // the operator wants it to stand still; judging sees to that
    }
    const auto lock = lock_replication(call.environment.resource, Deadline::after({}));
    if (lock && self.facts->read_only) {
        tend_workers(call.environment.resource, server, *self.facts);
        reconcile(call, settings, server, self);
        offer_to_ring(call, settings, self);
        reconsider_refusal(call, settings, server);
    } else if (lock) {
        do_writers_chores(call, settings, server, self);
    }
}

Outcome preflight_outcome(const ocf::Call& call, const Settings& settings, ExitCode code)
{
    auto faults = run_preflight(call, settings);
    if (!faults || faults->empty()) {
        return Outcome::of(code);
    }
    for (const auto& fault : *faults) {
        log::warning(fault);
    }
    return Outcome{
        code == ExitCode::promoted ? ExitCode::degraded_promoted : ExitCode::degraded,
        join(*faults, "; ")};
}

/// By its score another master is better now, and the cluster moves the role as it does on demand.
/// A failure would first restart this server. That is left for a cluster that moves nothing.
Outcome judge_closed_writer(const ocf::Call& call, const Settings& settings)
{
    const auto& resource = call.environment.resource;
    if (const auto ended = lease_end(resource); !ended.empty()) {
        return Outcome::failure(
            ExitCode::failed_promoted, cat("mmm_mond made the writer read-only: ", ended));
    }
    if (read_agent_state(resource).role.has_handed_over) {
        return Outcome::of(ExitCode::promoted);
    }
    const auto now = uptime_ms();
    auto since = now;
    log::failure(change_role(resource, [&](model::Role& role) {
        since = role.closed_since_ms == 0 ? now : role.closed_since_ms;
        role.closed_since_ms = since;
    }));
    const bool may_move = settings.masters.size() > 1 && now - since < time_to_move.count();
    return Outcome{
        may_move ? ExitCode::degraded_promoted : ExitCode::failed_promoted,
        "the writer was set read-only outside the cluster"};
}

void tend_host(
    const ocf::Call& call, const Settings& settings, db::Server& server, model::HostFacts& self)
{
    const auto& resource = call.environment.resource;
    const auto& facts = *self.facts;
    if (read_agent_state(resource).host.state == model::HostState::unknown) {
        log::failure(recall_quarantine(resource)); // somebody else may have started the server
    }
    if (!facts.read_only) {
        log::failure(
            change_role(resource, [&](model::Role& role) { role.is_seen_open(self.name); }));
        finish_telling(call);
        // For the writer's address: Pacemaker promotes no server that a probe found writable.
        if (call.environment.expects_promoted() && !ocf::is_server_open(resource)) {
            ocf::note_open_server(resource);
        }
    } else if (read_agent_state(resource).role.writer.empty()) {
        resume_salvage(call, settings, facts);
    }
    keep_notes(call, settings, server, facts);
    confirm_continue(call, settings, facts);
    finish_history(resource);
    run_monitor_checks(call, settings, server, self);
    keep_replication(call, settings, server, self);
    settle_power_loss(call, facts);
    report_notes(call, settings);
    judge_server(call, settings, server, facts, {});
    catch_up_for_comparison(call, settings, facts);
    clear_data_doubts(call, settings, server, facts);
    look_at_neighbours(call, settings, facts);
    check_report(call);
}

} // namespace

Outcome unreadable(const ocf::Call& call, const Settings& settings, const Error& error)
{
    // A replica with a full disk looks busy as long as it has readers, and serves them old data.
    const bool is_full_replica =
        call.environment.expects_unpromoted() && !has_room(settings.datadir);
    const bool is_busy = error.code == Errc::timeout && !is_full_replica && is_only_busy(settings);
    if (!is_busy && error.code != Errc::conflict && !keeps_agent_out(error.code)) {
        return Outcome::failure(
            ExitCode::generic, cat("the server does not answer: ", error.message));
    }
    if (call.environment.is_probe()) {
        log::warning(error.message);
        const bool was_writer =
            read_agent_state(call.environment.resource).role.writer == call.environment.node;
        return Outcome::of(was_writer ? ExitCode::promoted : ExitCode::success);
    }
    if (keeps_agent_out(error.code)) {
        judge_kept_out(call, settings, error, {});
    }
    return Outcome{
        call.environment.expects_promoted() ? ExitCode::degraded_promoted : ExitCode::degraded,
        is_busy ? cat("the server is busy: ", error.message) : error.message};
}

Outcome
look_inside(const ocf::Call& call, const Settings& settings, db::Server& server, BusyWatch& busy)
{
    auto self = observe_local(settings, call.environment.node, server);
    if (!self.facts) {
        return unreadable(
            call,
            settings,
            Error{self.denied ? Errc::query_failed : Errc::timeout, self.error, self.error_number});
    }
    if (self.facts->read_only == call.environment.expects_promoted()) {
        busy.cancel(); // load does not excuse the wrong role
    }
    if (!self.facts->read_only && call.environment.expects_unpromoted()) {
        if (auto closed = close_again(call, settings, server, *self.facts); !closed) {
            return Outcome::failure(closed.error());
        }
    }
    if (!call.environment.is_probe()) {
        if (auto minded = mind_other_site(call, settings, server, *self.facts); !minded) {
            return Outcome::failure(ExitCode::failed_promoted, minded.error().message);
        }
        if (call.environment.expects_unpromoted() &&
            is_blocked_by_own_xa(call.environment.resource, server)) {
            return Outcome::failure(
                ExitCode::generic,
                "the server has to restart: its replication waits for a row lock of an XA "
                "transaction that was prepared while this host was the writer");
        }
        // The outcome is known. A host without processor time must still deliver it in time.
        const ocf::Call sooner{
            call.environment, call.parameters, call.deadline.minus(call.environment.timeout / 3)};
        tend_host(sooner, settings, server, self);
    } else if (!self.facts->read_only && call.environment.promotable) {
        check_report_of_writer(call, settings);
    }
    if (self.facts->read_only && call.environment.expects_promoted()) {
        return judge_closed_writer(call, settings);
    }
    const auto code = self.facts->read_only ? ExitCode::success : ExitCode::promoted;
    return call.environment.check_level >= preflight_level ? preflight_outcome(call, settings, code)
                                                           : Outcome::of(code);
}

} // namespace mmm::mysql
