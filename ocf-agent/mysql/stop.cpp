// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/server/stop_hazard.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "lib/node/replica_stop.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/following/salvage.h"
#include "ocf-agent/mysql/host/defects.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/host/power_notes.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/mond_process.h"
#include "ocf-agent/mysql/parking.h"
#include "ocf-agent/mysql/recovery/slow_start.h"
#include "ocf-agent/mysql/recovery/slow_stop.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/hung_server.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/server/site_environment.h"
#include "ocf-agent/mysql/steps/client_drain.h"
#include "ocf-agent/mysql/steps/closing.h"
#include "ocf-agent/mysql/writer/going_alone.h"
#include "ocf-agent/runtime/open_server.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>

namespace mmm::mysql {

namespace {

/// The share of the budget that is kept to kill a server that does not end by itself.
Deadline time_to_kill(const ocf::Call& call)
{
    return call.deadline.minus(
        std::min(call.environment.timeout / 4, std::chrono::milliseconds{15000}));
}

/// What is left of a start is done again by the next one, or another host has taken over by then.
constexpr std::chrono::milliseconds patience_with_start{3000};

/// The cluster answers a killed demotion with a stop. The server is closed while mmm_mond still
/// keeps the lease: closing may take longer than the lease lasts.
void finish_demotion(const ocf::Call& call, const Settings& settings)
{
    const auto& environment = call.environment;
    if (!environment.promotable ||
        !read_agent_state(environment.resource).role.has_lease(environment.node) ||
        !find_server(settings)) {
        return;
    }
    auto closing = call;
    closing.deadline = time_to_kill(call);
    static_cast<void>(demote(closing)); // the stop ends the server in any case
}

/// One that was opened by hand, or by a promotion that was killed. When an open server is asked to
/// end, MySQL tells clients that commits are done which wait for a replica, and MariaDB keeps them.
Result<> close_open_server(const ocf::Call& call, const Settings& settings)
{
    auto closing = call;
    closing.deadline = time_to_kill(call);
    const auto server = connect_local(settings, closing.deadline, {});
    RETURN_IF_ERROR(server);
    RETURN_IF_ERROR(close_writer(closing, settings, **server, {}));
    return {};
}

/// MySQL's shutdown waits eight seconds for connected replicas, even if they have everything. After
/// `pcs node standby` the next writer is promoted only behind this stop.
void send_replicas_away(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    const auto role = read_agent_state(settings.resource).role;
    if (!role.writer.empty() || role.told_promotion.empty()) {
        return;
    }
    const auto facts = server.read_facts();
    auto briefly = call;
    briefly.deadline = call.deadline.within(settings.check_timeout);
    if (facts && facts->family == model::ServerFamily::mysql && facts->uses_gtid &&
        facts->read_only && has_replica_with_all(briefly, settings)) {
        // After an error the shutdown only takes longer.
        static_cast<void>(server.end_log_readers(server.read_log_readers().value_or({})));
    }
}

/// A shutdown stops the receiver too, without the precautions of stop_replica().
void spare_the_source(db::Server& server)
{
    if (const auto facts = server.read_facts();
        facts && model::stop_may_kill_by_old_number(*facts)) {
        log::failure(stop_replica(server, Threads::receiver));
    }
}

/// One that hangs is not asked to end: it would not, and a failover would wait for the time-out.
Result<> end_in_time(
    const ocf::Call& call,
    const Settings& settings,
    pid_t pid,
    const std::function<void()>& when_slow)
{
    if (is_out_of_reach(settings, pid)) {
        return end_server(
            settings, pid, time_to_kill(call).within(patience_with_start), call.deadline);
    }
    if (is_known_to_hang(call.environment.resource, settings, pid)) {
        return kill_server(settings, pid, call.deadline);
    }
    const auto word = ask_for_last_word(settings, time_to_kill(call));
    if (word == LastWord::stuck) {
        log::warning(
            cat("the server (pid ",
                pid,
                ") does not answer status queries, killing it at once; is its disk full?"));
        return kill_server(settings, pid, call.deadline);
    }
    const auto closed = word == LastWord::open && call.environment.promotable
                            ? close_open_server(call, settings)
                            : Result<>();
    if (!closed) {
        log::error(cat(
            "could not make the server read-only, killing it instead: ", closed.error().message));
        return kill_server(settings, pid, call.deadline);
    }
    if (word != LastWord::nothing) {
        // Somebody may still open the server, which would confirm commits while it shuts down.
        const auto server =
            connect_local(settings, time_to_kill(call).within(settings.check_timeout), {});
        log::failure(server ? (*server)->set_offline(true) : server.error());
        if (server) {
            send_replicas_away(call, settings, **server);
            spare_the_source(**server);
        }
    }
    return shut_down(call, settings, pid, time_to_kill(call), when_slow);
}

/// Somebody outside the cluster (systemd's Restart=) may have started another one meanwhile.
Result<> end_all(
    const ocf::Call& call,
    const Settings& settings,
    std::optional<pid_t> pid,
    std::function<void()> when_slow)
{
    while (pid) {
        end_supervisor(*pid);
        RETURN_IF_ERROR(end_in_time(call, settings, *pid, std::exchange(when_slow, [] {})));
        if (is_job_running(settings.resource, jobs::shutdown)) {
            return {};
        }
        log::info(cat("the server (pid ", *pid, ") has ended"));
        pid = find_server(settings);
        if (pid && call.deadline.passed()) {
            return Error{
                Errc::timeout,
                "something outside the cluster keeps restarting the server; run: systemctl disable "
                "--now mariadb"};
        }
        if (pid) {
            log::warning(
                cat("something outside the cluster has restarted the server (pid ",
                    *pid,
                    "); let only the cluster start it: systemctl disable --now mariadb"));
        }
    }
    return {};
}

/// What this host has at most from now on. The writer notes that after the stop, but there may be
/// none, or it may be lost during a slow shutdown. The next promotion would then wait for this
/// host, and the cluster starts nothing before that has ended: two masters took turns like that for
/// ever.
std::optional<model::Transactions>
last_word(const ocf::Call& call, const Settings& settings, pid_t pid)
{
    const auto& environment = call.environment;
    if (!model::needs_proof(settings.durability) || !environment.promotable ||
        is_out_of_reach(settings, pid) || is_known_to_hang(environment.resource, settings, pid)) {
        return std::nullopt;
    }
    const auto deadline = call.deadline.within(settings.check_timeout);
    const auto server = connect_local(settings, deadline);
    const auto facts =
        server ? (*server)->read_facts() : Result<model::ServerFacts>(server.error());
    if (!facts || !facts->read_only || !facts->uses_gtid) {
        return std::nullopt;
    }
    look_for_dropped_relay_log(call, settings, *facts);
    if (may_have_lost_received(environment.resource)) {
        return std::nullopt;
    }
    // What it acknowledged afterwards would be in nobody's account.
    const bool receives = facts->link && facts->link->receiver != model::Receiver::stopped;
    if (receives && !stop_replica(**server, Threads::receiver)) {
        return std::nullopt;
    }
    const auto self = observe_fully(settings, environment.node, **server, deadline);
    const auto held = self.facts ? held_during_salvage(environment.resource, *self.facts)
                                 : std::optional<model::Transactions>();
    return held ? std::optional(held->of_writers().without(facts->fed_in)) : std::nullopt;
}

/// Not without quorum. Of the nodes that join, Pacemaker takes the configuration that was changed
/// most often, and this node's would then replace the one with the next writer's term.
void note_departure(const ocf::Call& call, const model::Transactions& had)
{
    if (!cluster::PacemakerTools().has_quorum(call.deadline.within(tool_budget)).value_or(false)) {
        return;
    }
    log::failure(
        ClusterMemory(call.environment.resource)
            .write_departure(call.environment.node, had, call.deadline.within(tool_budget)));
}

} // namespace

ocf::Outcome stop(const ocf::Call& call)
{
    const auto settings = settings_of(call.parameters);
    if (is_job_running(settings.resource, jobs::shutdown)) {
        return ocf::Outcome::success();
    }
    ocf::note_closed_server(call.environment.resource);
    finish_demotion(call, settings);
    if (const auto pid = find_server(settings);
        pid && !is_out_of_reach(settings, *pid) &&
        !is_noted_as_hung(call.environment.resource, *pid)) {
        keep_site_environment(settings, *pid);
        drain_before_stop(settings, *pid);
    }
    if (auto ended = end_mond(call.environment.resource, call.deadline); !ended) {
        log::warning(ended.error().message);
    }
    log::failure(end_background_start(call.environment.resource, call.deadline));
    const auto pid = find_server(settings);
    // The other hosts count on the lease for as long as the server runs, also if this stop fails.
    if (pid && read_host_lease(settings.resource).left(uptime_ms()).count() > 0) {
        log::failure(begin_lease(call));
    }
    judge_stop(call, settings, pid.has_value());
    const auto had = pid ? last_word(call, settings, *pid) : std::nullopt;
    const bool has_writer = !read_agent_state(settings.resource).role.writer.empty();
    const auto when_slow = [&] {
        if (had && has_writer) {
            note_departure(call, *had);
        }
    };
    const bool is_parked = pid && park_server(call, settings, *pid);
    if (auto ended = is_parked ? Result<>() : end_all(call, settings, pid, when_slow); !ended) {
        return ocf::Outcome::failure(std::move(ended).error().during("could not stop the server"));
    }
    log::failure(end_mond(settings.resource, call.deadline)); // it has only renewed the lease
    give_up_lease(settings.resource, settings.port);
    if (!pid) {
        look_for_defect_of_data(call, settings);
    } else if (!is_job_running(settings.resource, jobs::shutdown)) {
        // What a killed one had written last, a power cut right now would take away.
        note_server_ended(call.environment.resource, settings);
    }
    const auto& resource = call.environment.resource;
    if (had && !has_writer) {
        note_departure(call, *had);
    }
    // After a reboot nobody has been told of any promotion before the start is through.
    if (const auto successor = read_agent_state(resource).role.told_promotion; !successor.empty()) {
        log::failure(change_notes(resource, [&](model::HostNotes& notes) {
            notes.term.successor = notes.term.is_last ? successor : "";
        }));
    }
    log::failure(change_agent_state(resource, [](AgentState& state) {
        AgentState left; // all but these ends with the server
        left.role = state.role.without_server();
        left.wanted = std::move(state.wanted);
        left.published = std::move(state.published);
        left.published_at = state.published_at;
        left.host = std::move(state.host);
        left.order = state.order;
        left.reach = state.reach; // a firewall outlasts the server
        state = std::move(left);
    }));
    return ocf::Outcome::success();
}

} // namespace mmm::mysql
