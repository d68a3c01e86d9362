// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/steps/handover.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "lib/model/server/server_version.h"
#include "lib/model/writer/writer_plans.h"
#include "lib/node/catch_up_watch.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/jobs/job_runner.h"

#include <algorithm>
#include <array>
#include <utility>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

constexpr std::chrono::milliseconds between_looks{2};
constexpr milliseconds telling_interval{5000};

/// By so much each commit is delayed, in turns, while the candidate gains too little.
constexpr std::array slowdowns{milliseconds{20}, milliseconds{80}};

/// Until the disk and a replica have a commit, on a busy server.
constexpr milliseconds commit_under_way{20};

/// A commit that the closing has waited for has yet to tell its client.
constexpr milliseconds time_to_answer{100};

/// The clients have their next writer by then.
constexpr std::chrono::milliseconds after_the_move{1000};

/// Administrators can write into other closed servers, so their sessions must end before the
/// closed server tells what it has.
bool is_closed_to_everybody(db::Server& server)
{
    const auto facts = server.read_facts();
    return facts && model::version_has(facts->version, model::Capability::super_read_only);
}

} // namespace

Handover::Handover(const ocf::Call& call, const Settings& settings, db::Server& server)
    : call_(call)
    , settings_(settings)
    , server_(server)
{
}

void Handover::let_catch_up(const std::string& host)
{
    // Pacemaker lets no agent refuse a demotion, so the rest of its time is for the closing.
    const auto until = call_.deadline.within(call_.environment.timeout * 2 / 3);
    const auto candidate = connect_host(settings_, host, until.within(settings_.login_timeout()));
    CatchUpWatch watch;
    const auto* slowdown = slowdowns.begin();
    for (auto silence = Deadline::after(telling_interval);;) {
        auto seen = candidate ? watch.look(server_, **candidate, until) : candidate.error();
        if (!seen) {
            log::warning(
                cat("could not let ",
                    host,
                    " catch up before making the writer read-only: ",
                    seen.error().message,
                    "; the switchover goes on, but clients may wait longer"));
            return;
        }
        const auto next = model::judge_catch_up(*seen, slowdown == slowdowns.end());
        if (next == model::Demotion::close) {
            return;
        }
        if (until.passed() || silence.passed()) {
            silence = Deadline::after(telling_interval);
            seen->work = (*candidate)->read_applier_work().value_or({});
            log::warning(
                cat(model::describe(host, *seen),
                    until.passed() ? "; clients wait for it now" : "; writes go on meanwhile"));
        }
        if (until.passed()) {
            return;
        }
        if (next == model::Demotion::slow_down) {
            log::notice(
                cat(host,
                    " catches up too slowly: delaying each commit on the writer by ",
                    slowdown->count(),
                    " ms"));
            slowdown = hold_commits(*slowdown) ? std::next(slowdown) : slowdowns.end();
        }
    }
}

void Handover::end_idle_sessions()
{
    // In parts, each by a new list: a session must not have been taken up long before its end.
    constexpr std::size_t at_once = 500;
    const auto until = call_.deadline.within(call_.environment.timeout / 8);
    std::size_t count = 0;
    for (bool has_more = true; has_more && !until.passed();) {
        auto sessions = server_.read_client_sessions();
        auto idle = model::idle_sessions_to_end(sessions.value_or({}));
        has_more = idle.size() > at_once;
        idle.resize(std::min(idle.size(), at_once));
        // A write that arrived just before the KILL would be executed, and its client get an error.
        const auto gate = idle.empty() ? std::nullopt : mute_sessions(settings_, server_, idle);
        if (gate) {
            sessions = server_.read_client_sessions();
            idle = model::still_idle(idle, sessions.value_or({}));
        }
        const auto ended = sessions ? server_.end_sessions(idle) : sessions.error();
        log::failure(ended);
        has_more = has_more && ended;
        count += idle.size();
    }
    if (count > 0) {
        log::info(cat(count, " idle client connections ended"));
    }
}

void Handover::let_transactions_finish()
{
    drained_ = drain_writer(settings_, server_, [this](milliseconds time) { hold_commits(time); });
    if (!drained_ || drained_->has_other_writers) {
        gather_commits();
    }
}

/// For clients whose statements cannot be kept waiting: the server becomes read-only at a moment
/// when all their transactions stand in a delayed commit.
void Handover::gather_commits()
{
    if (!has_short_transactions()) {
        return;
    }
    auto earlier = commit_under_way;
    for (const auto hold : model::commit_holds) {
        if (!hold_commits(hold)) {
            return;
        }
        if (hold == model::commit_holds.front()) {
            log::failure(server_.refuse_new_writers());
        }
        // Commits from before this hold may go on at any moment, and their clients begin anew.
        pause_for(earlier);
        const bool is_last = hold == model::commit_holds.back();
        // The closing must be there before the held commits go on.
        const auto until = Deadline::after(is_last ? hold - earlier / 2 : hold * 3 / 4 - earlier);
        while (!until.passed()) {
            if (have_transactions_finished()) {
                log::info(cat(
                    "all short transactions have reached their commit; commits were delayed by ",
                    hold.count(),
                    " ms, so that the switchover does not abort those transactions"));
                return;
            }
            pause_for(between_looks);
        }
        earlier = hold;
    }
    log::warning("some transactions have not reached their commit in time, and will fail");
}

/// By several looks: a few clients may all be between two transactions.
bool Handover::has_short_transactions()
{
    constexpr int looks = 5;
    for (int look = 0; look < looks; ++look, pause_for(between_looks)) {
        const auto seen = server_.read_short_transactions();
        if (!seen) {
            log::warning(seen.error().message);
        }
        if (!seen || seen->span_statements) {
            return seen.has_value();
        }
    }
    return false;
}

/// By two looks: a client whose commit was through before the hold may be between two transactions.
bool Handover::have_transactions_finished()
{
    const auto have_finished = [this] {
        const auto seen = server_.read_short_transactions();
        return !seen || seen->unfinished == 0;
    };
    if (!have_finished()) {
        return false;
    }
    pause_for(between_looks);
    return have_finished();
}

bool Handover::hold_commits(milliseconds time)
{
    const auto held = server_.hold_commits(time);
    if (!held) {
        log::info(held.error().message);
    }
    holds_commits_ = holds_commits_ || held;
    return held.has_value();
}

Result<> Handover::release_commits()
{
    return std::exchange(holds_commits_, false) ? server_.release_commits() : Result<>();
}

Result<> Handover::end_sessions()
{
    auto ended = end_all_sessions();
    if (drained_) {
        drained_->gate.keep_until_moved();
    }
    return ended;
}

/// Twice: one that was let in a moment before the closing may not be on the first list. Not until
/// none is left, as clients connect again at once.
Result<> Handover::end_all_sessions()
{
    auto sessions = ask_until(
        call_.deadline.within(time_to_answer),
        between_looks,
        [this] { return server_.read_client_sessions(); },
        [this](const auto& read) {
            return !read || std::ranges::none_of(*read, [this](const model::ClientSession& one) {
                return one.commits || (drained_ && one.running && !one.shares_user);
            });
        });
    if (!sessions || sessions->empty()) {
        RETURN_IF_ERROR(sessions);
        return {};
    }
    if (sessions->size() > model::few_sessions && is_closed_to_everybody(server_)) {
        end_later(*std::move(sessions));
        return {};
    }
    const auto first = server_.end_client_sessions();
    RETURN_IF_ERROR(first);
    const auto second = server_.end_client_sessions();
    RETURN_IF_ERROR(second);
    log::info(cat(*first + *second, " client connections ended"));
    return {};
}

void Handover::end_later(std::vector<model::ClientSession> sessions) const
{
    log::info(cat(sessions.size(), " client connections will be ended after the switchover"));
    const auto end = [settings = settings_, sessions = std::move(sessions)](Deadline deadline) {
        // Connected first: a server that is restarted meanwhile numbers its sessions anew.
        const auto server = connect_local(settings, deadline);
        pause_for(after_the_move);
        return server ? (*server)->end_sessions(sessions) : server.error();
    };
    log::failure(start_job(settings_.resource, jobs::sessions, end, IfRunning::overlap));
}

} // namespace mmm::mysql
