// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/steps/client_locks.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/in_parallel.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/model/following/hold_up.h"
#include "lib/model/writer/writer_plans.h"
#include "lib/node/agent_state.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/memory/record_safety.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/waiting_commits.h"

#include <atomic>
#include <chrono>
#include <set>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

/// A replica that nothing holds up has turned by then.
constexpr milliseconds time_to_turn_freely{300};
/// With without_replica=continue the writer goes on alone by then, and nothing has to be ended.
constexpr milliseconds time_to_go_alone{3000};
constexpr milliseconds between_reliefs{200};
constexpr std::chrono::milliseconds turn_look{10};

bool waits_for_client(db::Server& server)
{
    const auto hold_up = server.read_applier_hold_up();
    return hold_up && hold_up->lock != model::ApplierHoldUp::Lock::none;
}

/// `why` ends the line of the log.
Result<> end_suspects(db::Server& server, bool is_first_try, const std::string& why)
{
    auto sessions = server.read_client_sessions();
    RETURN_IF_ERROR(sessions);
    const auto suspects = model::suspects_of_lock(*std::move(sessions), is_first_try);
    std::set<std::string> users;
    for (const auto& session : suspects) {
        users.insert(session.user);
    }
    if (!suspects.empty()) {
        log::warning(
            cat("ending ",
                suspects.size(),
                " client sessions (of ",
                join(std::vector(users.begin(), users.end()), ", "),
                "), since ",
                why,
                "; if one of them was a backup, repeat the backup"));
    }
    return server.end_sessions(suspects);
}

Result<> interrupt_applier(db::Server& server, const model::ApplierHoldUp& hold_up)
{
    std::vector<model::ClientSession> threads(hold_up.interruptible.size());
    for (std::size_t i = 0; i < threads.size(); ++i) {
        threads[i].id = hold_up.interruptible[i];
    }
    return server.end_sessions(threads);
}

bool do_commits_wait_on(const ocf::Call& call, const Settings& settings, const std::string& writer)
{
    const auto server = connect_host(settings, writer, call.deadline.within(peer_budget));
    if (!server) {
        return server.error().code == Errc::conflict; // the waiting clients have all connections
    }
    const auto first = (*server)->read_facts();
    const auto later = first ? watch_waiting_commits(**server, *first, call.deadline) : first;
    return later && later->semi_sync.waits_alone &&
           model::judge_blocked_closing(*first, *later) == model::InTheWay::end_server;
}

class Reliever {
public:
    Reliever(const ocf::Call& call, const Settings& settings, const std::string& writer)
        : call_(call)
        , settings_(settings)
        , writer_(writer)
    {
    }

    Result<> relieve()
    {
        const auto server =
            connect_local(settings_, call_.deadline.within(settings_.check_timeout));
        RETURN_IF_ERROR(server);
        const auto hold_up = (*server)->read_applier_hold_up();
        RETURN_IF_ERROR(hold_up);
        const auto facts = (*server)->read_facts();
        RETURN_IF_ERROR(facts);
        const auto relief = model::plan_relief(*hold_up, facts->family);
        if (relief == model::Relief::nothing || !do_commits_wait_on(call_, settings_, writer_)) {
            return {};
        }
        // What was in the way before the question to the writer may have ended.
        const auto still = (*server)->read_applier_hold_up();
        if (!still || model::plan_relief(*still, facts->family) != relief) {
            RETURN_IF_ERROR(still);
            return {};
        }
        const auto cause = cat("commits on ", writer_, " wait for ", call_.environment.node);
        if (relief == model::Relief::end_clients) {
            return end_suspects(
                **server,
                !std::exchange(has_ended_clients_, true),
                cat(cause,
                    ", and a client's lock keeps that host from switching its replication source"));
        }
        if (!std::exchange(has_interrupted_, true)) {
            named_appliers_ = (*server)->read_named_appliers().value_or({});
            log::warning(
                cat(cause,
                    ", whose replication SQL thread does not stop: rolling back the transaction "
                    "being applied, which will be fetched again"));
        }
        return interrupt_applier(**server, *still);
    }

    /// MariaDB does not tell for which connection a worker applies, so a named one may have been
    /// hit.
    Result<> restart_named_appliers() const
    {
        for (const auto& name : named_appliers_) {
            const auto server = connect_local(settings_, call_.deadline);
            RETURN_IF_ERROR(server);
            RETURN_IF_ERROR((*server)->start_named_applier(name));
        }
        return {};
    }

private:
    const ocf::Call& call_;
    const Settings& settings_;
    const std::string& writer_;
    bool has_ended_clients_ = false;
    bool has_interrupted_ = false;
    std::vector<std::string> named_appliers_;
};

} // namespace

void end_locks_of_clients(const ocf::Call& call, db::Server& server)
{
    if (call.environment.action != "promote" || !waits_for_client(server)) {
        return;
    }
    log::warning(
        cat("a client's lock blocks transactions that ",
            call.environment.node,
            " has to apply before it is promoted: ending its clients' sessions"));
    if (const auto ended = server.end_client_sessions(); !ended) {
        log::warning(ended.error().message);
    }
}

void end_locks_at_source(const ocf::Call& call, const Settings& settings, const std::string& source)
{
    if (call.environment.action != "promote" || !contains(call.environment.lists.all, source)) {
        return;
    }
    const auto server = connect_host(settings, source, call.deadline.within(peer_budget));
    if (server && waits_for_client(**server)) {
        log::failure(end_suspects(
            **server,
            false,
            cat("a client's lock on ",
                source,
                " blocks transactions that ",
                call.environment.node,
                " needs before it is promoted")));
    }
}

bool is_blocked_by_own_xa(const std::string& resource, db::Server& server)
{
    const auto demoted_at_ms = read_agent_state(resource).role.demoted_at_ms;
    if (demoted_at_ms == 0) {
        return false;
    }
    const auto since =
        std::chrono::floor<std::chrono::seconds>(milliseconds(uptime_ms() - demoted_at_ms));
    const auto hold_up = server.read_applier_hold_up();
    const auto xa = hold_up ? model::judge_own_xa(*hold_up, since) : model::OwnXa::may_block;
    if (xa == model::OwnXa::gone) {
        log::failure(change_role(resource, [](model::Role& role) { role.demoted_at_ms = 0; }));
    } else if (xa == model::OwnXa::blocks) {
        log::failure(interrupt_applier(server, *hold_up));
    }
    return xa == model::OwnXa::blocks;
}

void turn_despite_hold_ups(
    const ocf::Call& call,
    const Settings& settings,
    const std::string& writer,
    const std::function<void()>& turn)
{
    if (!model::commits_need_replica(settings.durability) || model::is_outside(writer)) {
        turn();
        return;
    }
    std::atomic<bool> has_turned = false;
    const auto guard = [&] {
        Reliever reliever(call, settings, writer);
        auto next_relief = Deadline::after(
            continues_alone(call, settings) ? time_to_go_alone : time_to_turn_freely);
        while (!has_turned && !call.deadline.passed()) {
            if (next_relief.passed()) {
                if (const auto relieved = reliever.relieve(); !relieved) {
                    log::info(relieved.error().message);
                }
                next_relief = Deadline::after(between_reliefs);
            }
            pause_for(turn_look);
        }
        log::failure(reliever.restart_named_appliers());
    };
    std::vector<std::function<void()>> tasks{
        [&] {
            turn();
            has_turned = true;
        },
        guard};
    for_each_in_parallel(tasks, [](const std::function<void()>& task) { task(); });
}

} // namespace mmm::mysql
