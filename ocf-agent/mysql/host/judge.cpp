// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/judge.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/encoded_field.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/look_file.h"
#include "lib/node/observe.h"
#include "lib/node/replica_stop.h"
#include "ocf-agent/mysql/host/data_doubts.h"
#include "ocf-agent/mysql/host/neighbours.h"
#include "ocf-agent/mysql/host/progress.h"
#include "ocf-agent/mysql/host/reach.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/host/versions.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/memory/kept_attributes.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/disk_room.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/server/server_work.h"

#include <sys/stat.h>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

constexpr std::int64_t blind_interval_ms = 10000;

bool holds(const CachedOrder& asked, const std::string& stamp)
{
    return stamp.empty() ? uptime_ms() - asked.at_ms < blind_interval_ms
                         : asked.configuration == stamp;
}

/// Not to know of an order does not lift it.
model::AdminOrder last_known_order(const AgentState& state)
{
    if (state.order) {
        return state.order->order;
    }
    return state.host.state == model::HostState::admin_offline
               ? model::AdminOrder{model::AdminOrder::Kind::offline, 0}
               : model::AdminOrder{};
}

/// What others are asked, in time before the lock is held.
struct Answers {
    model::AdminOrder order;
    std::optional<bool> ping_answered;
    CachedNeighbours neighbours;
    CachedReach reach;
    CachedDifference difference;
    /// Nothing when the cluster was not asked.
    std::optional<model::VersionStanding> versions;
    bool other_masters_there = false;
    bool is_writer_absent = false;
};

/// Without facts the agent is kept out of the server.
Answers gather(
    const ocf::Call& call,
    const Settings& settings,
    const KnownInputs& inputs,
    const model::ServerFacts* facts)
{
    const auto state = read_agent_state(call.environment.resource);
    Answers answers;
    answers.order = inputs.order ? *inputs.order : current_order(call);
    answers.ping_answered =
        inputs.ping_answered ? inputs.ping_answered : ask_ping(call, settings, state);
    answers.neighbours = ask_neighbours(call, state);
    if (facts != nullptr) {
        answers.reach = ask_reach(call, settings, state, *facts);

        const auto versions = ask_versions(call, settings, state, *facts, answers.reach);
        answers.versions = versions == state.versions ? std::nullopt : std::optional(versions);
    }
    answers.difference = ask_for_difference(call, state.difference, configuration_stamp());
    answers.other_masters_there = other_masters_there(call, settings, state);
    // Last: on a slow host the trap period may end while the other questions are answered.
    answers.is_writer_absent = facts != nullptr && is_writer_absent(call, settings, state, *facts);
    return answers;
}

model::HostObservation
observe_host(const ocf::Call& call, const Settings& settings, const AgentState& state)
{
    const auto& node = call.environment.node;
    model::HostObservation seen;
    seen.host = node;
    seen.is_master = settings.is_master(node);
    seen.has_room = has_room(settings.datadir);
    seen.rank = model::place_among_masters(
        settings.rank(node), static_cast<int>(settings.masters.size()), state.versions);
    seen.awaited_master = state.versions.awaited;
    seen.awaits_last_writer = state.versions.awaits_last_writer;
    seen.was_writer = state.role.writer == node;
    seen.has_handed_over = seen.was_writer && state.role.has_handed_over;
    seen.writer_known = !state.role.writer.empty() && state.role.writer != node;
    seen.quarantine = state.role.quarantine;
    seen.why_not_following = state.role.why_not_following;
    seen.is_refused = !state.refusal.empty() && state.role.writer.empty();
    seen.refuses_logins = state.refuses_logins || state.has_doubt(model::Trouble::unfit);
    seen.has_other_data = state.difference.differs;
    seen.doubt_of_data = model::needs_proof(settings.durability) ? state.difference.doubt : "";
    seen.now = wall_clock();
    seen.uptime_ms = uptime_ms();
    seen.order = last_known_order(state);
    return seen;
}

void log_all(const std::vector<std::string>& sentences)
{
    for (const auto& sentence : sentences) {
        log::notice(sentence);
    }
}

/// MMM stopped the replica of a host that it took offline.
void keep_still(const ocf::Call& call, db::Server& server, const model::ServerFacts& facts)
{
    if (!facts.read_only || !facts.link || facts.link->stands_still()) {
        return;
    }
    const auto lock = lock_replication(call.environment.resource, Deadline::after({}));
    if (!lock) {
        return; // the next look does it
    }
    forget_followed(call.environment.resource); // set up again when the order ends
    auto stopped = stop_replica(server, Threads::both);
    if (stopped) {
        log::notice("set offline by an operator: replication is stopped");
    } else {
        log::error(stopped.error().message);
    }
}

/// What one look at the server gave.
struct Look {
    const model::ServerFacts* facts = nullptr;
    Error kept_out = {};
    std::optional<model::StalledWrites> stalled = std::nullopt;
};

void want_troubles(
    const std::string& resource, const model::HostObservation& seen, AgentState& state)
{
    const auto want_told = [&](model::Stored what, const std::string& value) {
        want_if_any(model::attribute_name(what, resource), value, state);
    };
    want_told("waiting", seen.commit_wait ? seen.commit_wait->to_text() : "");
    // It stays while the promotion is tried again, so that each look gets the same answer.
    if (seen.is_refused || !state.role.writer.empty()) {
        want_told("refusal", seen.is_refused ? encode_field(state.refusal) : "");
    }
    if (!seen.is_writer()) {
        want_told("alone", "");
    }
}

/// For the history: the cluster notifies of a lost writer only after the fencing.
void time_loss_of_writer(const model::HostObservation& seen, AgentState& state)
{
    auto& lost_at_ms = state.role.writer_lost_at_ms;
    const auto& failing = state.host.checks.failing_since;
    if (const auto since = failing.find("rep_threads");
        seen.is_writer_absent && lost_at_ms == 0 && since != failing.end()) {
        lost_at_ms = wall_clock_ms() - (seen.uptime_ms - since->second);
    } else if (seen.writer_known && seen.facts->link && seen.facts->link->running()) {
        lost_at_ms = 0;
    }
}

/// Nothing when the sessions are not worth a look, or cannot be listed.
std::optional<model::StalledWrites> look_for_stalled_writes(
    const Settings& settings, db::Server& server, const model::ServerFacts& facts)
{
    if (!model::needs_sessions(read_agent_state(settings.resource).commits, facts, uptime_ms())) {
        return std::nullopt;
    }
    auto stalled = server.read_stalled_writes();
    if (!stalled) {
        log::info(stalled.error().message);
        return std::nullopt;
    }
    if (stalled->longest.count() > 0 && !stalled->wait_for_lock && !stalled->wait_for_replica &&
        !stalled->has_large_commit) {
        stalled->has_large_commit =
            has_computing_commit(settings, [&] { return server.read_stalled_writes(); });
    }
    return *std::move(stalled);
}

void judge_look(
    const ocf::Call& call,
    const Settings& settings,
    const KnownInputs& inputs,
    const Answers& answers,
    const Look& look)
{
    model::HostJudgement judgement;
    bool is_first_look = false;
    update_agent_state(call.environment.resource, [&](AgentState& state) {
        // The background work of an earlier action may still find the server running, and would
        // leave a stopped host ONLINE. A start or a monitor shows that the stop was broken off.
        const auto& action = call.environment.action;
        state.is_stopping = state.is_stopping && action != "start" && action != "monitor";
        if (state.is_stopping) {
            return;
        }
        is_first_look = answers.versions && state.versions.asked_at_ms == 0;
        state.versions = answers.versions.value_or(state.versions);
        state.difference = answers.difference;
        auto seen = observe_host(call, settings, state);
        if (look.facts != nullptr) {
            want_version(call, look.facts->version, state);
            seen.facts = *look.facts;
            seen.is_writer_absent = answers.is_writer_absent;
            time_loss_of_writer(seen, state);
            state.reach = answers.reach;
            state.busy_since_ms = 0;
            seen.progress = follow_progress(call.environment.resource, *look.facts, state);
            const bool has_waited = state.commits.wait.has_value();
            state.commits = model::watch_commits(
                std::move(state.commits), {*look.facts, look.stalled, seen.uptime_ms, seen.now});
            if (!has_waited && state.commits.wait && state.clients.commit_wait) {
                state.commits.wait->since =
                    state.clients.commit_wait->since; // it is the same alert
            }
            seen.commit_wait = state.commits.wait || look.facts->read_only
                                   ? state.commits.wait
                                   : state.clients.commit_wait;
            want_troubles(call.environment.resource, seen, state);
        }
        seen.kept_out = look.kept_out.message;
        seen.kept_out_error = look.kept_out.number;
        seen.unreached = answers.reach.why;
        seen.has_no_successor = answers.reach.has_no_successor;
        seen.order = answers.order;
        seen.ping_answered = answers.ping_answered;
        seen.elsewhere = answers.neighbours.elsewhere;
        seen.other_masters_there = answers.other_masters_there;
        judgement = model::judge_host(state.host, seen, settings.rules);
        state.host = judgement.memory;
        state.neighbours = answers.neighbours;
        if (inputs.ping_answered) {
            state.ping = CachedPing{*inputs.ping_answered, seen.uptime_ms};
        }
        want(call, judgement, state);
    });
    log_all(judgement.log);
    publish(call, settings);
    if (is_first_look) {
        forget_starting_version(call, settings);
    }
}

enum class Audience { this_host, cluster };

void judge_silence(const ocf::Call& call, const Settings& settings, Audience audience)
{
    model::HostJudgement judgement;
    update_agent_state(call.environment.resource, [&](AgentState& state) {
        if (state.host.state == model::HostState::unknown) {
            return; // nobody has looked at it yet
        }
        judgement =
            model::judge_host(state.host, observe_host(call, settings, state), settings.rules);
        state.host = judgement.memory;
        if (audience == Audience::cluster) {
            want_host_state(call, judgement, state);
        }
    });
    log_all(judgement.log);
}

} // namespace

void judge_server(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    model::ServerFacts facts,
    const KnownInputs& inputs)
{
    correct_lag(settings, facts);
    note_look(call.environment.resource, facts);
    const auto answers = gather(call, settings, inputs, &facts);
    if (answers.order.kind == model::AdminOrder::Kind::offline) {
        keep_still(call, server, facts);
    }
    const Look look{&facts, {}, look_for_stalled_writes(settings, server, facts)};
    // If the server has died during this look, mmm_mond has taken its score away. The old facts
    // would give the score back, and the cluster would move the role to a dead server.
    if (find_server(settings)) {
        judge_look(call, settings, inputs, answers, look);
    }
}

void judge_kept_out(
    const ocf::Call& call, const Settings& settings, const Error& error, const KnownInputs& inputs)
{
    judge_look(call, settings, inputs, gather(call, settings, inputs, nullptr), {nullptr, error});
}

Result<model::ServerFacts>
look_and_judge(const ocf::Call& call, const Settings& settings, const KnownInputs& inputs)
{
    auto server = connect_local(settings, call.deadline.within(settings.check_timeout));
    auto facts =
        server ? (*server)->read_facts() : Result<model::ServerFacts>(std::move(server).error());
    if (facts) {
        judge_server(call, settings, **server, *facts, inputs);
    } else if (keeps_agent_out(facts.error().code)) {
        judge_kept_out(call, settings, facts.error(), inputs);
    }
    return facts;
}

void judge_at_once(const ocf::Call& call, const Settings& settings)
{
    if (auto seen = look_and_judge(call, settings, {}); !seen) {
        log::warning(seen.error().message);
    }
}

void note_ping(const ocf::Call& call, bool answered)
{
    update_agent_state(call.environment.resource, [&](AgentState& state) {
        state.ping = CachedPing{answered, uptime_ms()};
    });
}

void note_silence(const ocf::Call& call, const Settings& settings)
{
    judge_silence(call, settings, Audience::this_host);
}

void publish_silence(const ocf::Call& call, const Settings& settings)
{
    judge_silence(call, settings, Audience::cluster);
    publish(call, settings);
}

void judge_stop(const ocf::Call& call, const Settings& settings, bool server_runs)
{
    model::HostJudgement judgement;
    update_agent_state(call.environment.resource, [&](AgentState& state) {
        auto seen = observe_host(call, settings, state);
        seen.orderly_stop = server_runs;
        state.is_stopping = true;
        judgement = model::judge_host(state.host, seen, settings.rules);
        state.host = judgement.memory;
        want(call, judgement, state);
        want_version(call, {}, state);
    });
    log_all(judgement.log);
    publish_score(call);
    // The other master may wait for this stop.
    const auto report = [=](Deadline) {
        pause_for(clients_first);
        publish_last_report(call, settings);
        return Result<>();
    };
    log::failure(start_job(settings.resource, jobs::last_report, report, IfRunning::overlap));
}

model::AdminOrder current_order(const ocf::Call& call)
{
    if (!call.environment.promotable) {
        return {};
    }
    const auto& resource = call.environment.resource;
    const auto stamp = configuration_stamp();
    const auto& state = read_agent_state(resource);
    if (state.order && holds(*state.order, stamp)) {
        return state.order->order;
    }
    const auto known = last_known_order(state);
    const cluster::PacemakerTools tools;
    auto text = tools.read_permanent_attribute(
        model::attribute_name("admin", resource),
        call.environment.node,
        call.deadline.within(tool_budget));
    if (!text) {
        log::warning(text.error().message);
        return known;
    }
    const CachedOrder asked{
        stamp, model::parse_admin_order(with_swept_copy(call, "admin", *text)), uptime_ms()};
    update_agent_state(resource, [&](AgentState& current) { current.order = asked; });
    return asked.order;
}

std::string configuration_stamp()
{
    struct stat status{};

    if (::stat(configuration_file, &status) != 0) {
        return {};
    }
    return cat(status.st_ino, ":", status.st_mtim.tv_sec, ".", status.st_mtim.tv_nsec);
}

bool note_order(const ocf::Call& call, const std::string& stamp, const std::string& text)
{
    const CachedOrder read{
        stamp, model::parse_admin_order(with_swept_copy(call, "admin", text)), uptime_ms()};
    bool is_new = false;
    update_agent_state(call.environment.resource, [&](AgentState& state) {
        is_new = last_known_order(state) != read.order;
        state.order = read;
    });
    return is_new;
}

} // namespace mmm::mysql
