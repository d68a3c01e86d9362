// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/steps/plan_runner.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/model/gtid/number_gap.h"
#include "lib/model/writer/writer_plans.h"
#include "lib/node/agent_state.h"
#include "lib/node/log_files.h"
#include "lib/node/log_reader.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "lib/node/replica_stop.h"
#include "ocf-agent/mysql/server/link_tls.h"
#include "ocf-agent/mysql/server/waiting_commits.h"
#include "ocf-agent/mysql/steps/client_locks.h"
#include "ocf-agent/mysql/steps/event_takeover.h"
#include "ocf-agent/mysql/steps/fault_point.h"
#include "ocf-agent/mysql/steps/handover.h"
#include "ocf-agent/mysql/steps/worker_care.h"
#include "ocf-agent/runtime/open_server.h"

#include <algorithm>
#include <type_traits>
#include <variant>

namespace mmm::mysql {

namespace {

/// While transactions are waited for.
constexpr std::chrono::milliseconds step_look_interval{2000};
constexpr std::chrono::milliseconds first_look{300};
/// The cluster starts a source that was lost only when this action has ended.
constexpr std::chrono::seconds patience_with_source{10};

/// How long statements and locks of clients are waited for again after each round of ending them.
constexpr std::chrono::milliseconds kill_reserve{5000};

} // namespace

class PlanRun::StepRunner {
public:
    StepRunner(const ocf::Call& call, const Settings& settings, db::Server& server)
        : call_(call)
        , settings_(settings)
        , server_(server)
        , handover_(call, settings, server)
    {
    }

    Result<> operator()(const model::StartApplier&) const { return server_.start_applier(); }

    Result<> operator()(const model::ApplyKeptRelayLog& step) const
    {
        return server_.apply_relay_log(step.from);
    }

    /// Where it stands is exact only once it has stopped.
    Result<> operator()(const model::ApplyDelayedRelayLog&) const
    {
        RETURN_IF_ERROR(stop_replica(server_, Threads::both));
        auto facts = server_.read_facts();
        RETURN_IF_ERROR(facts);
        return facts->link ? server_.apply_relay_log(facts->link->applier_place)
                           : Result<>(Error{Errc::refused, "replication is not set up any more"});
    }

    Result<> operator()(const model::WaitUntilApplied& step) const
    {
        return wait(step.transactions, step.from);
    }

    /// With a new connection for each look: a host that is lost meanwhile answers nothing.
    Result<> operator()(const model::WaitUntilSourceApplied& step) const
    {
        for (auto interval = first_look;; interval = step_look_interval) {
            const auto source =
                connect_host(settings_, step.host, call_.deadline.within(2 * step_look_interval));
            const auto until = call_.deadline.within(interval);
            auto applied =
                source ? (*source)->wait_until_applied(step.transactions, until) : source.error();
            if (!applied || *applied || !until.passed() || call_.deadline.passed()) {
                return applied_or_error(std::move(applied), step.transactions.to_text(), step.host);
            }
            end_locks_at_source(call_, settings_, step.host);
        }
    }

    Result<> operator()(const model::WaitUntilPlaceApplied& step) const
    {
        return applied_or_error(
            server_.wait_until_place_applied(step.place, call_.deadline),
            step.place.to_text(),
            step.from);
    }

    Result<> operator()(const model::DrainRelayLog&) const
    {
        RETURN_IF_ERROR(stop_replica(server_, Threads::receiver));
        auto facts = server_.read_facts();
        RETURN_IF_ERROR(facts);
        return facts->uses_gtid ? drain(facts->unapplied()) : drain_by_place(*facts);
    }

    Result<> operator()(const model::StopReplication&) const
    {
        return stop_replica(server_, Threads::both);
    }

    Result<> operator()(const model::ReplicateFrom& step)
    {
        auto accounts = read_accounts(settings_);
        RETURN_IF_ERROR(accounts);
        const auto facts = server_.read_facts();
        RETURN_IF_ERROR(facts);
        keep_relay_file_open(*facts);
        auto pointed = server_.set_source(
            {step.address,
             port_of(settings_, step.host),
             accounts->replication,
             step.after_own_writes,
             step.place,
             step.at_once,
             step.left_out,
             step.known_own,
             remember_link_tls(settings_, *facts)});
        RETURN_IF_ERROR(pointed);
        pointed = change_role(
            settings_.resource, [](model::Role& role) { role.has_emptied_relay_log = true; });
        RETURN_IF_ERROR(pointed);
        return step.limit.empty() ? (*this)(model::StartReplication{})
                                  : server_.start_limited_replication(step.limit);
    }

    Result<> operator()(const model::MoveReceiver& step) const
    {
        const auto accounts = read_accounts(settings_);
        RETURN_IF_ERROR(accounts);
        RETURN_IF_ERROR(stop_replica(server_, Threads::receiver));
        const auto facts = server_.read_facts();
        RETURN_IF_ERROR(facts);
        RETURN_IF_ERROR(server_.set_source(
            {.address = step.address,
             .port = port_of(settings_, step.host),
             .account = accounts->replication,
             .tls = remember_link_tls(settings_, *facts),
             .is_for_receiver = true}));
        return (*this)(model::StartReplication{});
    }

    Result<> operator()(const model::StartReplication&) const
    {
        return server_.start_replication(receipt_of(settings_.resource));
    }

    /// Somebody may have typed START SLAVE since the plan stopped replication. That must not cost a
    /// writer its role which has just opened.
    Result<> operator()(const model::ForgetSource&)
    {
        if (const auto facts = server_.read_facts()) {
            static_cast<void>(remember_link_tls(settings_, *facts));
            keep_relay_file_open(*facts);
        }
        auto forgotten = server_.forget_source();
        if (forgotten || forgotten.error().code != Errc::query_failed) {
            return forgotten;
        }
        if (has_opened_) {
            // A stop of the applier would wait for its commit, and that commit for replicas, which
            // follow only after this promotion.
            log::warning(
                "replication was started during the promotion: stopping the replication "
                "I/O thread");
            return stop_replica(server_, Threads::receiver);
        }
        return stop_replica(server_, Threads::both) ? server_.forget_source()
                                                    : std::move(forgotten);
    }

    Result<> operator()(const model::RequireAcknowledgement& step) const
    {
        return server_.require_acknowledgement(step.durability, settings_.acknowledgement_timeout);
    }

    /// The server is open by then: an event that cannot be started is no reason to close it again.
    Result<> operator()(const model::TakeOverEvents& step) const
    {
        auto done = settings_.events ? take_over_events(call_, settings_, server_, step.enabled)
                                     : Result<>();
        if (!done) {
            log::error(
                cat("could not take over the scheduled events, start them by hand: ",
                    done.error().message,
                    "; on this host, type ALTER EVENT ... ENABLE for each event that ran on the "
                    "old writer, then SET GLOBAL event_scheduler=ON"));
        }
        return {};
    }

    Result<> operator()(const model::LetCatchUp& step)
    {
        handover_.let_catch_up(step.host);
        return {};
    }

    Result<> operator()(const model::EndIdleSessions&)
    {
        handover_.end_idle_sessions();
        return {};
    }

    Result<> operator()(const model::LetTransactionsFinish&)
    {
        handover_.let_transactions_finish();
        return {};
    }

    /// Events are the same as clients: what they write once the server is closed fails.
    Result<> operator()(const model::StopEvents&) const
    {
        auto stopped = settings_.events ? server_.run_scheduled_events(false) : Result<>();
        if (!stopped) {
            log::warning(stopped.error().message);
        }
        return {};
    }

    Result<> operator()(const model::CloseForWrites&)
    {
        auto closed = server_.close_for_writes(settings_.kill_grace);
        while (!closed && closed.error().code == Errc::timeout &&
               !call_.deadline.minus(reserve()).passed()) {
            RETURN_IF_ERROR(end_what_is_in_the_way(closed.error()));
            closed = server_.close_for_writes(settings_.kill_grace);
        }
        // Only now: a load balancer that hears of it ends the sessions whose commits are held.
        ocf::note_closed_server(call_.environment.resource);
        RETURN_IF_ERROR(closed);
        return handover_.release_commits();
    }

    Result<> operator()(const model::EndClientSessions&) { return handover_.end_sessions(); }

    Result<> operator()(const model::StopAcknowledgement&) const
    {
        return server_.stop_acknowledgement();
    }

    /// Clients wait for the writer, and the replicas that this is for are rare.
    Result<> operator()(const model::LeaveOutNumbers& step) const
    {
        const auto& resource = call_.environment.resource;
        const auto left_out = server_.leave_out_numbers(
            std::max(
                read_host_notes(resource).value_or({}).least_end_of_gap(),
                model::end_of_gap(step.highest_billion)));
        if (left_out) {
            log::failure(change_notes(
                resource, [&](model::HostNotes& notes) { notes.last_gap = *left_out; }));
        } else {
            log::warning(
                cat("GTIDs of lost transactions may be reused, because this host could not skip "
                    "their sequence numbers (",
                    left_out.error().message,
                    "); rebuild each host that has been down since this host lost those "
                    "transactions (mmm_clone HOST)"));
        }
        return {};
    }

    Result<> operator()(const model::OpenForWrites&)
    {
        has_opened_ = true;
        return server_.open_for_writes();
    }

private:
    /// A file system takes 0.2 s to give a gigabyte back. It does so when the last one closes the
    /// file: at the end of the plan, instead of within the server's statement.
    void keep_relay_file_open(const model::ServerFacts& facts)
    {
        constexpr std::uint64_t large = 16U << 20U;
        if (!facts.link || facts.link->applier_place.position < large) {
            return;
        }
        if (const auto logs = server_.read_binary_log()) {
            dropped_files_.push_back(open_relay_file(
                logs->relay_base, settings_.datadir, facts.link->applier_place.file));
        }
    }

    static Result<>
    applied_or_error(Result<bool> applied, const std::string& what, const std::string& from)
    {
        RETURN_IF_ERROR(applied);
        if (!*applied) {
            return Error{
                Errc::timeout,
                cat(what,
                    " of ",
                    from,
                    " was not applied in time, or the replication SQL thread stopped; let the host "
                    "catch up "
                    "(SHOW SLAVE STATUS shows what blocks it), then try again")};
        }
        return {};
    }

    [[nodiscard]] Result<>
    wait(const model::Transactions& transactions, const std::string& from) const
    {
        auto patience = Deadline::after(patience_with_source);
        for (auto interval = first_look;; interval = step_look_interval) {
            auto applied = wait_for_workers(
                settings_.resource, server_, transactions, call_.deadline.within(interval));
            if (!applied || *applied || call_.deadline.passed()) {
                return applied_or_error(std::move(applied), transactions.to_text(), from);
            }
            RETURN_IF_ERROR(look_at_link(patience));
            end_locks_of_clients(call_, server_);
            end_locks_at_source(call_, settings_, from);
        }
    }

    /// What cannot come any more is not waited for: another host may do better.
    [[nodiscard]] Result<> look_at_link(Deadline& patience) const
    {
        const auto facts = server_.read_facts();
        if (!facts || !model::is_cut_off_from_source(*facts)) {
            patience = Deadline::after(patience_with_source);
        } else if (patience.passed()) {
            return Error{
                Errc::query_failed,
                cat("replication has not reached ",
                    facts->link->source_host,
                    " for ",
                    patience_with_source.count(),
                    " s (",
                    facts->link->receiver_error,
                    "); the cluster tries again")};
        }
        const auto broken = facts && facts->link ? model::broken_link(*facts->link) : std::nullopt;
        return broken ? Result<>(Error{
                            Errc::query_failed,
                            cat(*broken, "; repair replication, or promote another host")})
                      : Result<>();
    }

    [[nodiscard]] Result<> drain(const model::Transactions& left) const
    {
        return left.empty() ? Result<>() : wait(left, "the relay log");
    }

    [[nodiscard]] Result<> drain_by_place(model::ServerFacts& facts) const
    {
        auto completed = complete_received_place(server_, facts, call_.deadline);
        if (!completed || !facts.link || facts.link->executed_place == facts.link->received_place) {
            return completed;
        }
        return (*this)(model::WaitUntilPlaceApplied{facts.link->received_place, "the source"});
    }

    /// The monitoring daemon has a few seconds in all.
    [[nodiscard]] std::chrono::milliseconds reserve() const
    {
        return std::min(kill_reserve, call_.environment.timeout / 4);
    }

    [[nodiscard]] Result<> end_what_is_in_the_way(const Error& why) const
    {
        const auto first = server_.read_facts();
        RETURN_IF_ERROR(first);
        auto second = watch_waiting_commits(server_, *first, call_.deadline);
        RETURN_IF_ERROR(second);
        if (model::judge_blocked_closing(*first, *second) == model::InTheWay::end_server) {
            return Error{
                Errc::refused,
                cat(second->semi_sync.waiting,
                    " commits get no semi-sync acknowledgement, and killing their sessions would "
                    "commit transactions that no other host has; check that the replicas are up "
                    "and connected")};
        }
        log::warning(cat(why.message, ": ending the client sessions"));
        RETURN_IF_ERROR(server_.end_client_sessions());
        return {};
    }

    const ocf::Call& call_;
    const Settings& settings_;
    db::Server& server_;

    Handover handover_;
    std::vector<Fd> dropped_files_;
    bool has_opened_ = false;
};

PlanRun::PlanRun(
    const model::Plan& plan, const ocf::Call& call, const Settings& settings, db::Server& server)
    : plan_(plan)
    , environment_(call.environment)
    , runner_(std::make_unique<StepRunner>(call, settings, server))
{
    for (const auto& reason : plan.reasons) {
        log::info(reason);
    }
    for (const auto* losses : {&plan.accepted_loss, &plan.possible_loss}) {
        for (const auto& loss : *losses) {
            log::error(loss);
        }
    }
    fault_point(environment_.resource, environment_.action, 0);
}

PlanRun::~PlanRun() = default;

Result<> PlanRun::run_next()
{
    const auto& step = plan_.steps[next_];
    auto done = std::visit(*runner_, step);
    if (!done) {
        return std::move(done).error().during(cat("could not ", model::to_text(step)));
    }
    log::info(cat("done: ", model::to_text(step)));
    fault_point(environment_.resource, environment_.action, ++next_);
    return {};
}

Result<> PlanRun::run_rest()
{
    while (!is_done()) {
        RETURN_IF_ERROR(run_next());
    }
    return {};
}

Result<> run_plan(
    const model::Plan& plan, const ocf::Call& call, const Settings& settings, db::Server& server)
{
    return PlanRun(plan, call, settings, server).run_rest();
}

} // namespace mmm::mysql
