// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/following/follow.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/model/binlog/binlog_file.h"
#include "lib/model/following/follow_by_gtid.h"
#include "lib/model/following/follow_source.h"
#include "lib/model/following/lost_by_writer.h"
#include "lib/node/agent_state.h"
#include "lib/node/binlog_archive.h"
#include "lib/node/log_files.h"
#include "lib/node/observe.h"
#include "lib/node/replica_stop.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/following/decisions.h"
#include "ocf-agent/mysql/following/long_relay_log.h"
#include "ocf-agent/mysql/following/own_log.h"
#include "ocf-agent/mysql/following/salvage.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/host/notes_watch.h"
#include "ocf-agent/mysql/host/power_notes.h"
#include "ocf-agent/mysql/memory/events.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/memory/recorder.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/steps/plan_runner.h"

#include <algorithm>
#include <variant>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

/// The term of this host's commits that the next writer lacks; 0 if it has no such commits.
std::uint64_t term_of_stranded(
    const std::string& resource, const model::ServerFacts& self, const model::ServerFacts& writer)
{
    const auto own = read_host_notes(resource).value_or({}).term;
    const bool has_some = own.is_last && own.record &&
                          (!self.uses_gtid || self.executed.beyond_has_writes_of(
                                                  own.record->identity, writer.logged()));
    return has_some ? own.move : 0;
}

/// MySQL confirms nothing that waits for an acknowledgement, but its crash recovery commits such
/// transactions if there is DDL or XA among them.
bool were_never_confirmed(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& writer)
{
    const auto own = read_host_notes(settings.resource).value_or({}).term;
    const auto next =
        TermStore(settings).read_last(call.deadline.within(tool_budget)).value_or(std::nullopt);
    if (writer.family != model::ServerFamily::mysql || !own.record ||
        !model::needs_proof(own.record->durability) || !next || next->move != own.move + 1 ||
        !next->possible_loss.empty() || !next->accepted_loss.empty()) {
        return false;
    }
    std::optional<bool> ends_with_ddl;
    for (auto files = files_of(own.log); !files.empty() && !ends_with_ddl; files.pop_back()) {
        look_into(files.back(), [&](const model::LogBytes& bytes) {
            const auto last = model::last_transaction(bytes);
            if (!last || !last->empty()) { // each start begins a file
                ends_with_ddl = last && !writer.logged().covers(*last) &&
                                !model::end_to_roll_back(bytes, writer.logged());
            }
        });
    }
    return ends_with_ddl.value_or(false);
}

/// The writer's refusal names only the last of the transactions that it has lost.
void count_lost_numbers(
    model::Refusal& refusal,
    const ocf::Call& call,
    const Settings& settings,
    const model::ServerFacts& self)
{
    if (!self.link || model::lost_by_source(*self.link).empty()) {
        return;
    }
    const auto term = TermStore(settings).read_last(call.deadline.within(tool_budget));
    if (const auto known = model::before_lost_numbers(self, term.value_or(std::nullopt))) {
        refusal.extra = self.executed.of_writers().beyond(*known);
        refusal.extra_count = self.executed.of_writers().count_beyond(*known);
        refusal.reason += cat("; in all it has ", refusal.extra);
    }
}

/// Keeps the binary log's end, which the server may purge in time.
std::string keep_evidence(
    const ocf::Call& call, db::Server& server, const model::Refusal& refusal, std::uint64_t term)
{
    auto log = server.read_binary_log();
    auto kept = log ? keep_binlog_tail(log->base) : Result<std::string>(std::move(log).error());
    model::LossEntry loss;
    loss.time_ms = wall_clock_ms();
    loss.host = call.environment.node;
    loss.transactions = refusal.extra;
    loss.count = refusal.extra_count;
    loss.term = term;
    loss.fate = model::LossEntry::Fate::quarantined;
    if (kept) {
        loss.archive = *kept;
    } else {
        log::error(kept.error().message);
    }
    keep_loss(call.environment.resource, loss);
    return kept ? cat(" (kept in ", *kept, ")") : "";
}

/// Before anything of the writer comes in on top. The relay log stays.
void stand_still(const ocf::Call& call, db::Server& server)
{
    forget_followed(call.environment.resource);
    if (auto stopped = stop_replica(server, Threads::both); !stopped) {
        log::error(stopped.error().message);
    }
}

Error quarantine(const ocf::Call& call, const std::string& reason)
{
    const auto& resource = call.environment.resource;
    log::failure(set_quarantine(resource, reason));
    if (read_host_notes(resource).value_or({}).term.is_last) {
        forget_unproven(resource); // the host has acknowledged nothing in the present term
    }
    return Error{Errc::refused, cat("quarantined: ", reason)};
}

/// Who wrote what is half of the answer to what becomes of it.
void add_own_writes(
    model::Refusal& refusal,
    const std::string& host,
    const Result<std::vector<model::OwnWrite>>& writes)
{
    if (!writes) {
        log::warning(writes.error().message);
    } else if (!writes->empty()) {
        refusal.reason += cat("; ", host, " wrote them itself: ", model::to_text(*writes));
    }
}

/// Replication has been stopped since `before` was read. A receiver that ran may have got more.
Result<model::Transactions> left_in_relay_log(db::Server& server, const model::ServerFacts& before)
{
    const bool may_differ =
        before.link && !before.link->stands_still() &&
        (before.link->receiver != model::Receiver::stopped || !before.unapplied().empty());
    const auto now = may_differ ? server.read_facts() : Result(before);
    RETURN_IF_ERROR(now);
    return now->unapplied().of_writers().without(now->fed_in);
}

/// As they were seen when the plan was made.
struct SelfAndWriter {
    const model::HostFacts& self;
    const model::HostFacts& writer;
};

/// A new source drops the relay log, and clients may have been told of what is in there. The stop
/// may have waited for a long statement, so the writer is asked once more.
Result<> give_up_relay_log(
    const ocf::Call& call, const Settings& settings, db::Server& server, SelfAndWriter hosts)
{
    const auto& [self, writer] = hosts;
    const auto left = left_in_relay_log(server, *self.facts);
    if (!left || left->empty()) {
        RETURN_IF_ERROR(left);
        return {};
    }
    // What came from a former writer is in the record of the move.
    if (self.replicates_from(writer) || (self.facts->link && self.facts->link->relay_log_read)) {
        RETURN_IF_ERROR(note_fetching_again(call, settings, *left));
    }
    const auto seen = observe_hosts(settings, {writer.name}, call.deadline.within(peer_budget));
    const auto against = model::why_nobody_follows(seen.front());
    return against ? Result<>(Error{Errc::refused, *against}) : Result<>();
}

Result<> run_follow_plan(
    model::Plan plan,
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    SelfAndWriter hosts)
{
    const auto run = [&](const model::Plan& part) {
        return run_plan(part, call, settings, server);
    };
    const auto new_source = std::ranges::find_if(plan.steps, [](const model::Step& step) {
        return std::holds_alternative<model::ReplicateFrom>(step);
    });
    if (new_source == plan.steps.end()) {
        return run(plan);
    }
    const model::Plan rest{{new_source, plan.steps.end()}, {}, {}};
    plan.steps.erase(new_source, plan.steps.end());
    // Nobody knows what a lost relay log held, but the writer has all of it.
    const auto& link = hosts.self.facts->link;
    if (const auto all = hosts.writer.facts->executed.of_writers();
        link && link->relay_log_lost && !all.empty()) {
        RETURN_IF_ERROR(note_fetching_again(call, settings, all));
    }
    RETURN_IF_ERROR(run(plan));
    RETURN_IF_ERROR(give_up_relay_log(call, settings, server, hosts));
    return run(rest);
}

/// Carries the plan out, and notes what has come of it.
Result<> follow_by_plan(
    model::Plan plan,
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    SelfAndWriter hosts)
{
    const auto& resource = call.environment.resource;
    std::uint64_t own_move = 0;
    bool was_writer = false;
    auto noted = change_notes(resource, [&](model::HostNotes& notes) {
        own_move = notes.term_without_loss(mark_of_data(settings.datadir));
        was_writer = notes.term.is_last;
        notes.followed();
    });
    // A host that takes itself for the last writer does not doubt its relay log after a power cut.
    if (!noted && model::needs_proof(settings.durability)) {
        judge_notes(settings, noted);
        return noted;
    }
    log::failure(noted);
    forget_followed(resource);
    auto done = run_follow_plan(std::move(plan), call, settings, server, hosts);
    log::failure(set_quarantine(resource, std::nullopt));
    log::failure(change_role(resource, [&](model::Role& role) {
        role.why_not_following.clear();
        role.followed = done ? hosts.writer.name : "";
        role.followed_address = done ? hosts.writer.address : "";
        role.followed_server = model::server_name(hosts.writer.facts->identity);
    }));
    RETURN_IF_ERROR(done);
    log::failure(change_notes(resource, [&](model::HostNotes& notes) {
        notes.saw_writer(hosts.writer.facts->logged());
    }));
    if (was_writer) {
        note_event(resource, {0, hosts.self.name, cat("replicates from ", hosts.writer.name)});
    }
    if (own_move != 0) {
        settle_loss(resource, call.environment.node, own_move);
    }
    return {};
}

/// The monitor tells why.
void leave_alone(const ocf::Call& call, const model::Refusal& refusal)
{
    log::failure(change_role(call.environment.resource, [&](model::Role& role) {
        role.why_not_following = refusal.quarantine ? "" : refusal.reason;
    }));
}

/// By the cluster's record too: the host's notes may be as old as its data.
Result<std::optional<std::string>> find_lost_own_writes(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    model::HostFacts self,
    const model::HostFacts& writer)
{
    if (self.facts->family != model::ServerFamily::mysql || !self.facts->uses_gtid) {
        return std::optional<std::string>();
    }
    auto term = read_host_notes(settings.resource).value_or({}).term.record;
    if (self.is_master && !model::lacks_own_writes(self, writer, term)) {
        const auto recorded =
            TermStore(settings).read_record(self.name, call.deadline.within(tool_budget));
        RETURN_IF_ERROR(recorded);
        term = *recorded;
    }
    if (model::lacks_own_writes(self, writer, term)) {
        // The writer was asked later, and may have got this host's latest FLUSH over the ring.
        const auto now = server.read_facts();
        RETURN_IF_ERROR(now);
        self.facts->executed = now->executed;
    }
    return model::lacks_own_writes(self, writer, term);
}

/// A link that has lost its place is forgotten, so that no restart can take the link up again.
Result<> check_source(
    const ocf::Call& call,
    db::Server& server,
    model::HostFacts self,
    const model::HostFacts& source)
{
    const auto role = read_agent_state(call.environment.resource).role;
    if (role.followed == source.name && model::has_lost_its_place(self, role.followed_server)) {
        log::error(
            cat("a different server now answers at ",
                source.name,
                ", and the previous server's binlog positions are not valid on it: the data of ",
                self.name,
                " may be wrong; rebuild it with mmm_clone"));
        stand_still(call, server);
        RETURN_IF_ERROR(server.forget_source());
        self.facts->link.reset();
    }
    const auto refusal = model::refuse_source(self, source);
    if (!refusal) {
        return {};
    }
    leave_alone(call, *refusal);
    stand_still(call, server);
    return refusal->quarantine ? quarantine(call, refusal->reason)
                               : Error{Errc::refused, refusal->reason};
}

/// The writer may have changed while a long relay log was read, or an operator may have stepped in.
void follow_after_reading(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    const auto lock = lock_replication(settings.resource, call.deadline);
    const auto writer = read_agent_state(settings.resource).role.writer;
    if (lock && !writer.empty() && writer != call.environment.node &&
        current_order(call).kind != model::AdminOrder::Kind::offline) {
        log::failure(follow_writer(call, settings, server, writer));
    }
}

Result<model::HostFacts>
observe_before_following(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    auto self = observe_with_relay_log(
        call, settings, server, [settings](const ocf::Call& later, db::Server& knowing) {
            follow_after_reading(later, settings, knowing);
        });
    if (!self && self.error().code == Errc::conflict) {
        leave_alone(call, {.reason = self.error().message});
    }
    return self;
}

/// A writer that was fenced by its lease may still run, and must get no acknowledgement.
Result<>
check_not_fenced(const ocf::Call& call, const Settings& settings, const std::string& writer)
{
    const auto fenced = read_fenced_hosts(settings.resource);
    RETURN_IF_ERROR(fenced);
    if (!fenced->contains(writer)) {
        return {};
    }
    const auto last = TermStore(settings).read_last(call.deadline.within(tool_budget));
    RETURN_IF_ERROR(last);
    if (model::name_of_term(*last) != fenced->at(writer).term) {
        return {};
    }
    return Error{
        Errc::refused,
        cat(writer, " was fenced: nobody replicates from it until it is promoted again")};
}

} // namespace

Result<> follow_writer(
    const ocf::Call& call, const Settings& settings, db::Server& server, const std::string& writer)
{
    RETURN_IF_ERROR(check_not_fenced(call, settings, writer));
    auto first_look = observe_before_following(call, settings, server);
    RETURN_IF_ERROR(first_look);
    auto& self = *first_look;
    if (self.facts->read_only) {
        if (auto apart = server.log_as_closed(); !apart) {
            log::warning(apart.error().message);
        }
    }
    auto writers = observe_hosts(settings, {writer}, call.deadline.within(peer_budget));
    if (model::is_outside(writer)) {
        RETURN_IF_ERROR(check_source(call, server, self, writers.front()));
    }
    RETURN_IF_ERROR(settle_unknown_data(call, settings, *self.facts, writers.front()));
    const auto ended = end_needless_salvage(call, server, *self.facts, writers.front());
    RETURN_IF_ERROR(ended);
    if (*ended) {
        auto stopped = observe_before_following(call, settings, server);
        RETURN_IF_ERROR(stopped);
        self = *std::move(stopped);
    }
    const auto known = writers.front().facts ? model::known_own(*self.facts, *writers.front().facts)
                                             : model::Transactions();
    const auto own_writes = settle_own_writes(call, settings, server, self, writers.front());
    if (!own_writes && own_writes.error().code == Errc::timeout) {
        return own_writes.error(); // the next monitor tries again
    }
    settle_fetched_writes(call, settings, server, self, writers.front());
    auto decision = decide_follow(call, settings, server, self, writers.front());
    RETURN_IF_ERROR(decision);
    if (auto* refusal = std::get_if<model::Refusal>(&*decision)) {
        leave_alone(call, *refusal);
        if (!refusal->quarantine) {
            return Error{Errc::refused, refusal->reason};
        }
        count_lost_numbers(*refusal, call, settings, *self.facts);
        add_own_writes(*refusal, self.name, own_writes);
        stand_still(call, server);
        const auto theirs = writers.front().facts.value_or(*self.facts);
        const auto stranded = term_of_stranded(settings.resource, *self.facts, theirs);
        const auto term =
            stranded != 0 && !were_never_confirmed(call, settings, theirs) ? stranded : 0;
        return quarantine(
            call,
            cat(refusal->reason,
                keep_evidence(call, server, *refusal, term),
                term == 0 ? ""
                          : "; it committed them as the writer, so confirmed writes may be lost"));
    }
    const auto lack = find_lost_own_writes(call, settings, server, self, writers.front());
    RETURN_IF_ERROR(lack);
    if (*lack) {
        leave_alone(call, {.reason = **lack, .quarantine = true});
        stand_still(call, server);
        return quarantine(call, **lack);
    }
    auto plan = model::behind_known(
        model::as_a_replica(std::get<model::Plan>(std::move(*decision)), *self.facts), known);
    return follow_by_plan(std::move(plan), call, settings, server, {self, writers.front()});
}

} // namespace mmm::mysql
