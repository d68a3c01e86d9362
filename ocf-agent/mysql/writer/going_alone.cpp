// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/writer/going_alone.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/model/stored/stored_state.h"
#include "lib/model/writer/alone.h"
#include "lib/node/agent_state.h"
#include "lib/node/host_address.h"
#include "lib/node/observe.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/memory/record_safety.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/steps/fault_point.h"
#include "ocf-agent/mysql/writer/default_durability.h"

#include <poll.h>

#include <chrono>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds replica_answer_budget{500};
constexpr int acknowledgement_interval_ms = 200;
/// An obstacle that has lasted so long is no fencing under way, and is looked at less often.
constexpr milliseconds lasting_obstacle{60000};
constexpr int lasting_obstacle_interval_ms = 2000;
/// The last try of watch_acknowledgements() has so long.
constexpr milliseconds time_for_last_try{20000};

bool has_writers_role(const ocf::Call& call)
{
    return read_agent_state(call.environment.resource).role.writer == call.environment.node;
}

model::HostFacts with_own_address(const Settings& settings, model::HostFacts self)
{
    self.address = host_address(settings, self.name).value_or({});
    return self;
}

void tell_obstacle(const std::string& resource, const Error& error)
{
    if (read_agent_state(resource).alone.obstacle != error.message) {
        log::warning(
            cat("commits cannot go on without a replica yet: ",
                error.message,
                "; they wait, and the agent tries again"));
        update_agent_state(
            resource, [&](AgentState& state) { state.alone.obstacle = error.message; });
    }
}

/// First, so that the writer's survey lifts a record whose write only seems to have failed.
Result<> note_record_to_lift(const std::string& resource)
{
    return change_agent_state(
        resource, [](AgentState& state) { state.writer_watch.is_alone = true; });
}

/// With durability=available no replica's return lifts the warning, so the term loses its promise.
Result<> record_alone(const ocf::Call& call, const Settings& settings)
{
    // A writer that is cut off must not change its copy of the configuration, which would compete
    // with the other nodes' copy later. Quorum alone does not tell: Corosync notices a cut late.
    RETURN_IF_ERROR(check_nodes_answer(call));
    const bool is_lossless = model::commits_need_replica(settings.durability);
    if (is_lossless) {
        RETURN_IF_ERROR(note_record_to_lift(settings.resource));
    }
    const auto recorded = TermStore(settings).amend(
        call.environment.node,
        [is_lossless](model::WriterRecord& term) {
            if (is_lossless) {
                term.alone_since = term.is_alone() ? term.alone_since : wall_clock();
            } else {
                term.durability = model::Durability::available;
            }
        },
        call.deadline.within(tool_budget));
    RETURN_IF_ERROR(recorded);
    return check_alone_is_known(call, settings);
}

/// Only after check_alone_is_known().
Result<>
release_commits_alone(const ocf::Call& call, db::Server& server, const model::ServerFacts& facts)
{
    const auto& resource = call.environment.resource;
    auto noted = change_agent_state(resource, [&](AgentState& state) {
        state.role.commits_alone = true;
        state.alone.obstacle.clear();
        want_if_any(model::attribute_name("alone", resource), std::to_string(wall_clock()), state);
    });
    RETURN_IF_ERROR(noted);
    log::warning(
        cat("no replica acknowledges commits: ",
            call.environment.node,
            " commits without semi-sync, and has the only copy of new transactions until a replica "
            "has caught up "
            "(without_replica=continue)"));
    return facts.semi_sync.source_enabled ? server.commit_alone() : Result<>();
}

/// No replica has acknowledged a commit for the time `waited`.
Result<> go_alone(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self,
    milliseconds waited)
{
    const auto names = members_that_confirm(call, settings);
    RETURN_IF_ERROR(names);
    const auto members =
        observe_hosts(settings, *names, call.deadline.within(replica_answer_budget));
    if (waited < model::patience_with_members(with_own_address(settings, self), members)) {
        return {};
    }
    fault_point(settings.resource, "alone", 0);
    RETURN_IF_ERROR(record_alone(call, settings));
    fault_point(settings.resource, "alone", 1);
    return release_commits_alone(call, server, *self.facts);
}

bool has_replica_caught_up(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self)
{
    const auto status = server.read_semi_sync_status();
    if (!status || status->replicas == 0) {
        return false;
    }
    const auto names = members_that_confirm(call, settings);
    if (!names) {
        return names.error().code == Errc::refused; // the parameter is not in force any more
    }
    const auto at_last_monitor =
        model::Transactions::parse(read_agent_state(settings.resource).writer_watch.executed);
    return model::has_member_caught_up(
        with_own_address(settings, self),
        observe_hosts(settings, *names, call.deadline.within(replica_answer_budget)),
        at_last_monitor.value_or(self.facts->executed.of_writers()));
}

/// Somebody may have pushed a configuration from before the record.
bool is_still_on_record(const ocf::Call& call, const Settings& settings)
{
    const auto term =
        TermStore(settings).read_record(call.environment.node, call.deadline.within(tool_budget));
    return !term || (*term && (*term)->is_alone()) || record_alone(call, settings);
}

Result<> wait_for_replica_again(const Settings& settings, db::Server& server)
{
    log::notice("commits wait for a replica again");
    fault_point(settings.resource, "alone", 2);
    auto required =
        server.require_acknowledgement(settings.durability, settings.acknowledgement_timeout);
    fault_point(settings.resource, "alone", 3);
    RETURN_IF_ERROR(required);
    return change_role(settings.resource, [](model::Role& role) { role.commits_alone = false; });
}

} // namespace

model::HostFacts tend_alone(
    const ocf::Call& call, const Settings& settings, db::Server& server, const std::string& host)
{
    auto self = observe_local(settings, host, server);
    if (!self.facts || self.facts->read_only || !has_writers_role(call)) {
        return self;
    }
    const auto state = read_agent_state(settings.resource);
    if (state.role.commits_alone) {
        // A third host that is added meanwhile has no data yet.
        const bool stays_alone = settings.continues_in_pair &&
                                 !self.facts->semi_sync.source_enabled &&
                                 !has_replica_caught_up(call, settings, server, self) &&
                                 is_still_on_record(call, settings);
        if (stays_alone) {
            return self;
        }
        log::failure(wait_for_replica_again(settings, server));
        return observe_local(settings, host, server);
    }
    const milliseconds waited(state.commits.unacknowledged_ms(*self.facts, uptime_ms()));
    if (waited < model::usual_acknowledgement || !continues_alone(call, settings)) {
        return self;
    }
    if (const auto done = go_alone(call, settings, server, self, waited); !done) {
        tell_obstacle(settings.resource, done.error());
    }
    return observe_local(settings, host, server);
}

bool may_stop_waiting(const ocf::Call& call, const Settings& settings)
{
    const auto term =
        TermStore(settings).read_record(call.environment.node, call.deadline.within(tool_budget));
    // Without its record a term promises nothing, and it is restored without a promise.
    const auto recorded = !term ? term.error() : *term ? record_alone(call, settings) : Result<>();
    if (!recorded) {
        tell_obstacle(settings.resource, recorded.error());
        return false;
    }
    update_agent_state(settings.resource, [](AgentState& state) { state.alone.obstacle.clear(); });
    return true;
}

void watch_acknowledgements(const ocf::Call& call, const Settings& settings)
{
    const auto server = connect_local(settings, call.deadline);
    const auto try_alone = [&](std::uint64_t acknowledged, milliseconds waited) {
        const auto lock =
            lock_replication(settings.resource, call.deadline.within(replica_answer_budget));
        const auto self =
            lock ? observe_local(settings, call.environment.node, **server) : model::HostFacts{};
        if (!self.facts || self.facts->read_only || !has_writers_role(call) ||
            self.facts->semi_sync.waiting == 0 ||
            self.facts->semi_sync.acknowledged != acknowledged) {
            return;
        }
        if (const auto done = go_alone(call, settings, **server, self, waited); !done) {
            tell_obstacle(settings.resource, done.error());
        }
    };
    std::optional<std::uint64_t> acknowledged; // while commits wait
    std::int64_t since_ms = 0;
    while (server && has_writers_role(call)) {
        const auto status = (*server)->read_semi_sync_status();
        if (!status ||
            call.deadline.minus(status->waiting == 0 ? 2 * time_for_last_try : time_for_last_try)
                .passed()) {
            return;
        }
        if (status->waiting == 0 || acknowledged != status->acknowledged) {
            acknowledged =
                status->waiting == 0 ? std::nullopt : std::optional(status->acknowledged);
            since_ms = uptime_ms();
        }
        const milliseconds waited(uptime_ms() - since_ms);
        if (acknowledged && waited >= model::usual_acknowledgement &&
            continues_alone(call, settings) && !is_still_available(settings.resource)) {
            try_alone(*acknowledged, waited);
        }
        ::poll(
            nullptr,
            0,
            waited < lasting_obstacle ? acknowledgement_interval_ms : lasting_obstacle_interval_ms);
    }
}

bool is_continuing_in_force(const ocf::Call& call, const Settings& settings)
{
    if (!continues_alone(call, settings)) {
        return false;
    }
    const auto members = members_that_confirm(call, settings);
    if (!members) {
        tell_obstacle(settings.resource, members.error());
    }
    return members.has_value();
}

Result<> prepare_opening_alone(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts)
{
    auto released = note_record_to_lift(settings.resource);
    released = released ? check_alone_is_known(call, settings) : std::move(released);
    released = released ? release_commits_alone(call, server, facts) : std::move(released);
    if (released) {
        return {};
    }
    tell_obstacle(settings.resource, released.error());
    return server.require_acknowledgement(settings.durability, settings.acknowledgement_timeout);
}

bool has_replica_with_all(const ocf::Call& call, const Settings& settings)
{
    const auto server = connect_local(settings, call.deadline);
    const auto self =
        server ? observe_local(settings, call.environment.node, **server) : model::HostFacts{};
    if (!self.facts) {
        return false;
    }
    std::vector<std::string> hosts;
    for (const auto& [host, id] : read_agent_state(settings.resource).writer_watch.server_ids) {
        hosts.push_back(host);
    }
    return model::has_member_caught_up(
        with_own_address(settings, self),
        observe_hosts(settings, hosts, call.deadline.within(replica_answer_budget)),
        self.facts->executed.of_writers());
}

Result<bool> record_killed_commits(const ocf::Call& call, const Settings& settings)
{
    const auto& resource = settings.resource;
    const auto lock = lock_replication(resource, Deadline::after({}));
    const auto term = TermStore(settings).read_record(call.environment.node, call.deadline);
    RETURN_IF_ERROR(term);
    if (!*term) {
        return true; // without its record no host is promoted while this one is away
    }
    // An earlier try may have written the record, and then failed to see that other nodes have it.
    const auto wanted = read_agent_state(resource).wanted;
    const auto told = wanted.find(model::attribute_name("alone", resource));
    if (!(*term)->is_alone() || told == wanted.end() || told->second.empty()) {
        RETURN_IF_ERROR(record_alone(call, settings));
        log::warning(
            "MariaDB may have confirmed a commit that was killed while it waited for a replica: "
            "no other host is promoted until a replica is seen to have all commits");
        update_agent_state(resource, [&](AgentState& state) {
            want_if_any(model::attribute_name("alone", resource), cat(wall_clock()), state);
        });
    }
    RETURN_IF_ERROR(note_record_to_lift(resource));
    return lock.has_value();
}

} // namespace mmm::mysql
