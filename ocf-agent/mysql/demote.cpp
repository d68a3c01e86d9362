// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/model/binlog/binlog_file.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/log_files.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/memory/events.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/server/hung_server.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/steps/closing.h"
#include "ocf-agent/runtime/open_server.h"

namespace mmm::mysql {

namespace {

using ocf::Outcome;
using std::chrono::milliseconds;

std::string candidate(const ocf::Call& call)
{
    const auto& promote = call.environment.lists.promote;
    return promote.empty() || promote.front() == call.environment.node ? "" : promote.front();
}

/// In the background, because the candidate asks this server itself. When the server is stopped
/// next, the other master reads the closing before that stop.
void tell_closing(const ocf::Call& call, const model::Transactions& had)
{
    const Closing closing{had, wall_clock_ms()};
    const auto resource = call.environment.resource;
    const auto tell = [=](Deadline deadline) {
        return ClusterMemory(resource).write_closing(closing, deadline);
    };
    if (!contains(call.environment.lists.stop, call.environment.node)) {
        log::failure(start_job(resource, jobs::closing, tell, IfRunning::overlap));
        return;
    }
    log::failure(tell(call.deadline.within(jobs::closing.budget)));
    // By this note the host recognises a copy of its data, on a new disk for example.
    const auto note = [=](Deadline) {
        return change_notes(resource, [&](model::HostNotes& notes) { notes.closed(had); });
    };
    log::failure(start_job(resource, jobs::notes, note, IfRunning::overlap));
}

Result<> close_server(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    const auto before = server.read_facts();
    // Its promotion has opened nothing, and its clients are readers.
    if (const auto& state = read_agent_state(settings.resource);
        before && before->read_only && !state.role.is_closing && !state.refusal.empty()) {
        return {};
    }
    auto had = close_writer(call, settings, server, candidate(call));
    RETURN_IF_ERROR(had);
    // One whose promotion has failed is demoted as well: what it has is not the writer's last word.
    if (before && !before->read_only) {
        tell_closing(call, *had);
    }
    return {};
}

/// A server that cannot be closed must not go on: the cluster is about to open another one.
Outcome end_instead(const ocf::Call& call, const Settings& settings, pid_t pid, const Error& why)
{
    log::error(cat("could not make the server read-only, killing it instead: ", why.message));
    auto ended = kill_server(settings, pid, call.deadline);
    note_event(
        settings.resource,
        {0,
         call.environment.node,
         cat("killed its server, which could not be made read-only: ", why.message)});
    return ended ? Outcome::success()
                 : Outcome::failure(std::move(ended).error().during("could not demote"));
}

/// A server that somebody shuts down can tell its clients that their waiting commits are done.
/// So the next writer must have the log's last transaction. A log that does not name that
/// transaction leaves the term as unsure as one whose commits never waited.
void record_shutdown(const ocf::Call& call, const Settings& settings, bool has_seen_it)
{
    const auto notes = read_host_notes(settings.resource).value_or({});
    const auto& own = notes.term;
    const auto files = files_of(own.log);
    if (!read_agent_state(settings.resource).role.is_closing || !own.record ||
        !model::needs_proof(settings.durability) || files.empty() ||
        (!has_seen_it && !model::was_closed(beginning_of(files.back())))) {
        return;
    }
    model::Transactions last;
    bool tells = false;
    look_into(files.back(), [&](const model::LogBytes& bytes) {
        const auto found = model::last_transaction(bytes);
        last = found.value_or({});
        tells = found && (!last.empty() || notes.has_gtids());
    });
    log::warning(
        "the writer's server was shut down outside the cluster; next time let the cluster "
        "stop it (pcs node standby)");
    log::failure(TermStore(settings).amend(
        call.environment.node,
        [&](model::WriterRecord& term) {
            term.unreplicated = last;
            term.durability = tells ? term.durability : model::Durability::available;
        },
        call.deadline.within(jobs::closing.budget)));
}

/// Says nothing of a healthy writer that hands its role over.
void note_cause(const ocf::Call& call, const Settings& settings)
{
    const auto& resource = settings.resource;
    const auto& node = call.environment.node;
    const auto state = read_agent_state(resource);
    const auto reason = model::value_of(state.wanted, model::attribute_name("reason", resource));
    if (const auto ended = lease_end(resource); !ended.empty()) {
        note_event(
            resource,
            {lease_end_ms(resource), node, cat("made its server read-only: ", ended), true});
    } else if (state.role.writer != node) {
        return; // its promotion has opened nothing
    } else if (const auto since = state.role.closed_since_ms; since != 0) {
        note_event(
            resource,
            {wall_clock_ms() - uptime_ms() + since,
             node,
             "found that somebody had set its server read-only",
             true});
    } else if (const auto pid = find_server(settings); !pid) {
        note_event(resource, {0, node, "detected that its server was down"});
    } else if (is_noted_as_hung(resource, *pid)) {
        // Clients have waited at least as long as the check that has found the hang.
        const std::chrono::milliseconds waited = settings.check_timeout;
        note_event(
            resource,
            {wall_clock_ms() - waited.count(), node, "its server stopped responding", true});
    } else if (!reason.empty()) {
        note_event(resource, {0, node, cat("gave up the writer role: ", reason)});
    }
}

Outcome close_or_end(const ocf::Call& call, const Settings& settings)
{
    const auto pid = find_server(settings);
    if (!pid) {
        log::info("the server is down already, no need to make it read-only");
        record_shutdown(call, settings, false);
        return Outcome::success();
    }
    if (!read_agent_state(settings.resource).role.is_closing &&
        !lease_end(settings.resource).empty() &&
        !read_host_lease(settings.resource).ended.empty()) {
        log::info("mmm_mond has made the server read-only already");
        return Outcome::success();
    }
    if (is_known_to_hang(call.environment.resource, settings, *pid)) {
        return end_instead(call, settings, *pid, Error{Errc::timeout, "the server hangs"});
    }
    // A server that answers nothing while it is closed would be waited for until the time-out.
    const auto answer_by = call.deadline.within(settings.closing_timeout());
    auto server = connect_local(settings, answer_by, patience_with_clients);
    if (!server) {
        auto outcome = end_instead(call, settings, *pid, server.error());
        // A server that shuts down stops listening first.
        record_shutdown(call, settings, server.error().code == Errc::unreachable);
        return outcome;
    }
    auto closed = close_server(call, settings, **server);
    return closed ? Outcome::success() : end_instead(call, settings, *pid, closed.error());
}

} // namespace

ocf::Outcome demote(const ocf::Call& call)
{
    const auto settings = settings_of(call.parameters);
    const auto& resource = call.environment.resource;
    note_cause(call, settings);
    log::failure(change_role(resource, [&](model::Role& role) {
        role.begins_to_close(call.environment.node);
        // No notification comes when this host leaves as well.
        if (const auto next = candidate(call); !next.empty()) {
            role.told_promotion = promotion_of(next);
        }
    }));
    // After the role: see let_address_come(). A server that serves until the candidate has caught
    // up counts as open until the step that closes it.
    if (candidate(call).empty()) {
        ocf::note_closed_server(resource);
    }
    auto outcome = close_or_end(call, settings);
    ocf::note_closed_server(resource);
    if (outcome.code == ocf::ExitCode::success) {
        log::failure(change_agent_state(resource, [&](AgentState& state) {
            state.role.is_closing = false;
            state.role.demoted_at_ms = uptime_ms();
            for (const auto* name : {"hold", "default", "survey"}) {
                want_doubts(resource, name, {}, state);
            }
        }));
    }
    return outcome;
}

} // namespace mmm::mysql
