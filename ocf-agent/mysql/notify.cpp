// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/server/privileges.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/observe.h"
#include "lib/node/server_connections.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/following/next_writer.h"
#include "ocf-agent/mysql/host/power_notes.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/host/shown_certificate.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/memory/lost_hosts.h"
#include "ocf-agent/mysql/memory/recorder.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/insist.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/writer/ring_pause.h"

#include <algorithm>
#include <chrono>

namespace mmm::mysql {

namespace {

/// Pacemaker tells of a lost writer's end as soon as its host is fenced.
void note_fencing(const ocf::Call& call)
{
    const auto& environment = call.environment;
    const auto writer = read_agent_state(environment.resource).role.writer;
    if (!contains(environment.lists.demote, writer) && !contains(environment.lists.stop, writer)) {
        return;
    }
    const auto ago = milliseconds_since_loss(environment.resource, writer);
    const auto loss = ago ? WritersLoss{wall_clock_ms() - *ago, wall_clock_ms()} : WritersLoss();
    if (loss != read_agent_state(environment.resource).writers_loss) {
        update_agent_state(
            environment.resource, [&](AgentState& state) { state.writers_loss = loss; });
    }
}

/// The writer gave the role up, or has ended.
void forget_writer(const ocf::Call& call)
{
    note_fencing(call);
    const auto& lists = call.environment.lists;
    log::failure(change_role(call.environment.resource, [&](model::Role& role) {
        role.hears_of_end(lists.demote);
        role.hears_of_end(lists.stop);
    }));
}

/// The promotion asks this host next, and takes its answer for all that the host has acknowledged.
/// Only MariaDB drops a relay log.
void check_relay_log(const ocf::Call& call)
{
    constexpr std::chrono::milliseconds look_budget{1000};
    const auto settings = settings_of(call.parameters);
    const auto& wanted = read_agent_state(settings.resource).wanted;
    const auto version = wanted.find(model::attribute_name("version", settings.resource));
    const auto series =
        version == wanted.end() ? std::nullopt : model::series_of_version(version->second);
    if (!model::needs_proof(settings.durability) ||
        (series && series->family == model::ServerFamily::mysql) ||
        contains(call.environment.lists.demote, call.environment.node) || !find_server(settings)) {
        return;
    }
    const auto server = connect_local(settings, call.deadline.within(look_budget));
    if (const auto facts = server ? (*server)->read_facts() : server.error()) {
        look_for_dropped_relay_log(call, settings, *facts);
    }
}

/// The writer is about to go: the time counts from here when it was lost.
void note_time(const ocf::Call& call)
{
    const auto& lists = call.environment.lists;
    update_agent_state(call.environment.resource, [&](AgentState& state) {
        for (const auto* list : {&lists.demote, &lists.stop}) {
            if (std::ranges::contains(*list, state.role.writer)) {
                state.noticed_at_ms = wall_clock_ms();
            }
        }
    });
}

/// A host that shuts down may have left the cluster, with its attributes, before the next writer
/// writes the history. A clean reboot would then look like a failover.
void hear_of_closing(const ocf::Call& call)
{
    const auto settings = settings_of(call.parameters);
    const auto& environment = call.environment;
    if (!settings.is_master(environment.node) ||
        !read_agent_state(environment.resource).role.writer.empty()) {
        return;
    }
    for (const auto& host : environment.lists.stop) {
        if (host == environment.node || !settings.is_master(host)) {
            continue;
        }
        const auto closing = ClusterMemory(environment.resource)
                                 .read_closing(host, call.deadline.within(hearsay_budget))
                                 .value_or(std::nullopt);
        update_agent_state(environment.resource, [&](AgentState& state) {
            state.role.heard_closing = closing ? cat(host, " ", closing->to_text()) : "";
        });
    }
}

/// The writer notes what a host that has stopped can have at most. Right here, although that aborts
/// the transition: the host may be started next, and acknowledge then what is not noted.
void note_departures(const ocf::Call& call)
{
    const auto settings = settings_of(call.parameters);
    const auto& environment = call.environment;
    if (!model::needs_proof(settings.durability) ||
        read_agent_state(environment.resource).role.writer != environment.node) {
        return;
    }
    // A server that hangs would hold up the failover, which waits for this.
    auto server = connect_local(settings, call.deadline.within(settings.login_timeout()));
    auto facts =
        server ? (*server)->read_facts() : Result<model::ServerFacts>(std::move(server).error());
    if (!facts || facts->read_only) {
        return;
    }
    // MySQL counts a commit as executed only after the acknowledgement, which can be seconds later.
    const auto sent = facts->logged();
    const ClusterMemory memory(environment.resource);
    for (const auto& host : environment.lists.stop) {
        if (auto noted = memory.write_departure(host, sent, call.deadline); !noted) {
            log::warning(noted.error().message);
        }
    }
    const auto note_in_term = [&](model::WriterRecord& term) {
        for (const auto& host : environment.lists.stop) {
            term.note_departure(host, sent);
        }
    };
    log::failure(insist(call.deadline.within(tool_budget), [&] {
        return TermStore(settings).amend(
            environment.node, note_in_term, call.deadline.within(tool_budget));
    }));
}

/// True if one of these hosts reports a start that goes on in the background.
bool is_any_starting(const std::string& resource, const std::vector<std::string>& hosts)
{
    const auto told = cluster::PacemakerTools().read_attribute_of_all(
        model::attribute_name("progress", resource), Deadline::after(tool_budget));
    return std::ranges::any_of(told.value_or({}), [&](const auto& each) {
        const auto work = model::HostProgress::parse(each.second);
        return contains(hosts, each.first) && work &&
               work->work == model::HostProgress::Work::starting;
    });
}

/// At the end of its start a host that came back knows what it had that nobody else has.
void hear_of_losses(const ocf::Call& call)
{
    constexpr std::chrono::seconds between_looks{2};
    const auto& resource = call.environment.resource;
    const auto collect = [=](Deadline deadline) {
        wait_for(deadline, between_looks, [&] {
            return !is_any_starting(resource, call.environment.lists.start);
        });
        collect_losses(resource);
        return Result<>();
    };
    log::failure(start_job(resource, jobs::losses, collect, IfRunning::overlap));
}

/// A host that has booted waits for its replication until the connection of its former life has
/// gone.
void free_returned_replicas(const ocf::Call& call)
{
    if (read_agent_state(call.environment.resource).role.writer == call.environment.node) {
        end_connections_left_behind(settings_of(call.parameters).port);
    }
}

/// Scores are dampened. When the other master is back within that time, the cluster still has the
/// scores from before the move, and would give the role back.
void keep_new_role(const ocf::Call& call)
{
    constexpr std::int64_t is_new_for_ms = 5000;
    const auto role = read_agent_state(call.environment.resource).role;
    if (role.writer == call.environment.node && uptime_ms() - role.promoted_at_ms < is_new_for_ms) {
        log::failure(claim_writers_score(call));
    }
}

} // namespace

/// The cluster ignores how a notification ends: what fails here is in the log, and the monitor
/// tries again and reports it.
ocf::Outcome notify(const ocf::Call& call)
{
    const auto& environment = call.environment;
    const auto& operation = environment.notify_operation;
    if (environment.notify_type != "post") {
        note_time(call);
        if (operation == "promote") {
            check_relay_log(call);
            turn_to_next_writer(call);
        } else if (operation == "start") {
            pause_ring(call);
        } else if (operation == "stop") {
            hear_of_closing(call);
        }
    } else if (operation == "stop") {
        forget_writer(call);
        note_departures(call);
    } else if (operation == "demote") {
        forget_writer(call);
    } else if (operation == "promote" && !environment.lists.promote.empty()) {
        follow_new_writer(call);
    } else if (operation == "start") {
        keep_new_role(call);
        hear_of_certificates(settings_of(call.parameters), call.deadline.within(hearsay_budget));
        free_returned_replicas(call);
        hear_of_losses(call);
    }
    return ocf::Outcome::success();
}

} // namespace mmm::mysql
