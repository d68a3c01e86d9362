// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/memory/recorder.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/corosync_times.h"
#include "lib/config/history_file.h"
#include "lib/model/host/data_standing.h"
#include "lib/node/agent_state.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/memory/first_commit.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/runtime/open_server.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace mmm::mysql {

namespace {

using std::chrono::seconds;

constexpr seconds record_budget{10};
/// Losses that a host tells the others of; one return may find two.
constexpr std::ptrdiff_t most_told = 5;
constexpr std::ptrdiff_t most_events_told = 12;
/// An older request, or notice, was about another move.
constexpr std::int64_t recent_ms = 120000;
/// For so long a host asks the writer for the end of an unfinished move.
constexpr std::int64_t unfinished_for_ms = 86400000;
constexpr const char* cluster_itself = "cluster";

/// "root by mmm_control on M2" when that is known.
std::string who_asked(const ClusterMemory& memory, const std::string& host, Deadline deadline)
{
    const auto request = memory.read_request(host, deadline);
    return request && wall_clock_ms() - request->at_ms < recent_ms ? request->who : cluster_itself;
}

/// What this host knows without asking anybody.
model::MoveEntry entry_of(const model::WriterRecord& record, const UntoldMove& move)
{
    model::MoveEntry entry;
    entry.number = record.move;
    entry.time_ms = record.opened_at_ms;
    entry.who = cluster_itself;
    entry.kind = record.former.empty() ? entry.kind : model::MoveKind::failover;
    entry.from = record.former;
    entry.to = record.writer;
    const auto place = record.opened_place.known() ? record.opened_place.to_text() : "";
    entry.opened_at = record.opened.empty() ? place : record.opened.to_text();
    entry.possible_loss = move.possible_loss;
    entry.overrides = move.accepted_loss;
    return entry;
}

std::optional<Closing> closing_of(
    const std::string& former,
    const UntoldMove& move,
    const ClusterMemory& memory,
    Deadline deadline)
{
    if (auto told = memory.read_closing(former, deadline).value_or(std::nullopt)) {
        return told;
    }
    const auto prefix = cat(former, " ");
    if (!move.heard_closing.starts_with(prefix)) {
        return std::nullopt;
    }
    const auto heard = Closing::parse(std::string_view(move.heard_closing).substr(prefix.size()));
    return heard ? std::optional(*heard) : std::nullopt;
}

std::optional<model::Outage> outage_of(const UntoldMove& move, Deadline deadline)
{
    const auto [left_at_ms, fenced_at_ms] = move.loss;
    const auto detection =
        left_at_ms == 0 ? std::nullopt : cluster::read_notice_time("/usr/sbin", deadline);
    if (!detection || move.opened_at_ms < fenced_at_ms) {
        return std::nullopt;
    }
    return model::Outage{
        detection->count(), fenced_at_ms - left_at_ms, move.opened_at_ms - fenced_at_ms};
}

model::MoveEntry whole_entry_of(
    const std::string& resource,
    const model::WriterRecord& record,
    const UntoldMove& move,
    const ClusterMemory& memory,
    Deadline deadline)
{
    auto entry = entry_of(record, move);
    entry.who = who_asked(memory, record.writer, deadline);
    auto since = move.noticed_at_ms;
    if (model::is_outside(record.former)) {
        entry.kind = move.accepted_loss.empty() ? model::MoveKind::planned : entry.kind;
        return entry;
    }
    const auto closing = closing_of(record.former, move, memory, deadline);
    if (closing) {
        entry.closed_at = closing->had.to_text();
        since = closing->at_ms;
    }
    if (!record.former.empty()) {
        // Its lease, or a person, may have closed the old writer long before the cluster acted.
        auto known = config::HistoryFile(resource).read().value_or({});
        std::erase_if(known, [&](const model::HistoryEntry& each) {
            const auto* other = std::get_if<model::MoveEntry>(&each);
            return other != nullptr && other->time_ms == entry.time_ms;
        });
        for (const auto& told : model::parse_history(
                 join(memory.read_losses(deadline.within(hearsay_budget)), "\n"))) {
            if (std::holds_alternative<model::EventEntry>(told)) {
                known.push_back(told);
            }
        }
        const auto end = model::end_of_writes(known, record.former);
        // A notice from before the last move is not about this one.
        const bool is_noticed_now = since > model::time_of_last_move(known);
        since = is_noticed_now ? std::min(since, end.value_or(since)) : end.value_or(0);
        entry.kind = closing ? model::MoveKind::planned : model::MoveKind::failover;
        entry.outage = closing ? std::nullopt : outage_of(move, deadline.within(hearsay_budget));
        const auto opened_at_ms = std::max(record.opened_at_ms, move.opened_at_ms);
        if (since > 0) {
            entry.interruption_ms = std::max<std::int64_t>(opened_at_ms - since, 0);
        }
        if (entry.outage) { // clients have also waited while nobody knew of the loss
            entry.interruption_ms =
                std::max(entry.interruption_ms.value_or(0), entry.outage->total_ms());
        }
    }
    return entry;
}

/// What only this host knows: its losses as a writer, and its rebuilds.
bool is_finding_of(const model::HistoryEntry& entry, const std::string& host)
{
    if (const auto* rebuild = std::get_if<model::RebuildEntry>(&entry)) {
        return rebuild->host == host;
    }
    const auto* move = std::get_if<model::MoveEntry>(&entry);
    const auto* loss = std::get_if<model::LossEntry>(&entry);
    return move != nullptr ? move->from == host && !move->settled.empty()
                           : loss != nullptr && loss->host == host;
}

/// Here, and for the other hosts to read.
void keep_finding(
    const std::string& resource, const std::string& host, const model::HistoryEntry& finding)
{
    log::failure(config::HistoryFile(resource).append(finding, Deadline::after(record_budget)));
    tell_own_history(resource, host);
}

/// Adds the move that made `writer` the writer, if it is told and not in the history yet.
bool add_told_move(const std::string& resource, const std::string& writer, Deadline deadline)
{
    const config::HistoryFile history(resource);
    const auto known = history.read().value_or({});
    const auto line = ClusterMemory(resource).read_move(writer, deadline);
    auto entry = model::parse_entry(line);
    auto* move = entry ? std::get_if<model::MoveEntry>(&*entry) : nullptr;
    if (move == nullptr) {
        return false;
    }
    if (model::writer_before(*move, known) == move->to) {
        move->from = move->to;
    }
    const bool is_new = model::is_new_move(known, move->number, move->time_ms);
    const bool was_unfinished = read_agent_state(resource).asks_for_move_until_ms != 0;
    if (!is_new && !(was_unfinished && !move->is_unfinished && has_move(known, *move))) {
        return false;
    }
    log::failure(history.append(*entry, deadline));
    update_agent_state(resource, [&](AgentState& state) {
        state.asks_for_move_until_ms = move->is_unfinished ? uptime_ms() + unfinished_for_ms : 0;
    });
    return true;
}

/// Unless the server has been closed since: a demotion first forgets the writer, then takes the
/// word back. Left behind, the word would let clients in too early at the next promotion.
void let_address_come(const std::string& resource, const std::string& writer)
{
    ocf::note_open_server(resource);
    if (read_agent_state(resource).role.writer != writer) {
        ocf::note_closed_server(resource);
    }
}

/// Asks this host's own history. The attribute cannot tell: a new value becomes readable only after
/// it has gone through Corosync, which stands still while a host leaves.
Result<bool> has_opened_again(const config::HistoryFile& history, const model::MoveEntry& move)
{
    const auto entries = history.read();
    RETURN_IF_ERROR(entries);
    return std::ranges::any_of(*entries, [&](const model::HistoryEntry& entry) {
        const auto* later = std::get_if<model::MoveEntry>(&entry);
        return later != nullptr && later->to == move.to && later->number > move.number &&
               later->time_ms >= move.time_ms;
    });
}

/// Tells of the move once more, with the time for which clients have really waited.
void finish_move(
    const Settings& settings,
    const model::WriterRecord& term,
    model::MoveEntry entry,
    std::int64_t opened_at_ms)
{
    const auto first_commit_ms = await_first_commit(settings, term, opened_at_ms);
    if (entry.outage && first_commit_ms) {
        entry.outage->promotion_ms += std::max<std::int64_t>(*first_commit_ms - opened_at_ms, 0);
    } else {
        entry.outage.reset();
    }
    entry.interruption_ms = first_commit_ms
                                ? std::optional(
                                      *entry.interruption_ms +
                                      std::max<std::int64_t>(*first_commit_ms - opened_at_ms, 0))
                                : std::nullopt;
    const auto& resource = settings.resource;
    const auto turn = lock_telling(resource, Deadline::after(record_budget));
    const auto soon = Deadline::after(record_budget);
    const config::HistoryFile history(resource);
    // The attribute may hold a later move, which this one must not replace.
    if (const auto outdated = has_opened_again(history, entry); !outdated) {
        log::warning(outdated.error().message);
    } else if (!*outdated) {
        log::failure(ClusterMemory(resource).write_move(print_entry(entry), soon));
    }
    log::failure(history.append(entry, soon));
}

/// Replicas wait for the word that this host has opened.
void tell_move(const Settings& settings, const model::WriterRecord& term, const UntoldMove& move)
{
    const auto& resource = settings.resource;
    // A slow word of this host's move before would replace the word of this move.
    const auto turn = lock_telling(resource, Deadline::after(record_budget));
    const ClusterMemory memory(resource);
    const auto soon = Deadline::after(record_budget);
    auto told = TermStore(settings).tell_opening(term, soon);
    auto entry = whole_entry_of(resource, term, move, memory, soon);
    entry.from = model::writer_before(entry, config::HistoryFile(resource).read().value_or({}));
    if (move.has_stayed_open && entry.from == entry.to) {
        // After a change of a parameter Pacemaker can forget that the server is promoted.
        entry.kind = model::MoveKind::planned;
        entry.interruption_ms = 0;
        entry.outage.reset();
    } else if (entry.interruption_ms && model::commits_need_replica(term.durability)) {
        const auto finish = [=](Deadline) {
            finish_move(settings, term, entry, std::max(term.opened_at_ms, move.opened_at_ms));
            return Result<>();
        };
        log::failure(start_job(resource, jobs::first_commit, finish, IfRunning::overlap));
        entry.interruption_ms.reset();
        entry.outage.reset();
        entry.is_unfinished = true;
    }
    told = told ? memory.write_move(print_entry(entry), soon) : std::move(told);
    log::failure(told);
    log::failure(config::HistoryFile(resource).append(entry, soon));
    log::failure(memory.forget_closing(soon));
    memory.forget_wishes(term.writer, soon);
    update_agent_state(resource, [&](AgentState& state) {
        if (told && state.untold_move && state.untold_move->record == move.record) {
            state.untold_move.reset();
        }
    });
}

} // namespace

void tell_of_move(
    const ocf::Call& call,
    const model::WriterRecord& term,
    bool has_stayed_open,
    const std::function<void()>& when_told)
{
    const auto settings = settings_of(call.parameters);
    const auto& resource = settings.resource;
    UntoldMove move{term.to_text(), term.possible_loss, term.accepted_loss, 0, wall_clock_ms()};
    move.has_stayed_open = has_stayed_open;
    update_agent_state(resource, [&](AgentState& state) {
        const auto lost_at_ms = std::exchange(state.role.writer_lost_at_ms, 0);
        move.noticed_at_ms = lost_at_ms != 0 ? lost_at_ms : state.noticed_at_ms;
        move.heard_closing = std::exchange(state.role.heard_closing, {});
        move.loss = std::exchange(state.writers_loss, {});
        state.untold_move = move;
    });
    let_address_come(resource, term.writer);
    const auto tell = [=](Deadline) {
        tell_move(settings, term, move);
        when_told();
        collect_losses(resource);
        return Result<>();
    };
    log::failure(start_job(resource, jobs::move_report, tell, IfRunning::overlap));
}

void finish_telling(const ocf::Call& call)
{
    const auto untold = read_agent_state(call.environment.resource).untold_move;
    if (!untold) {
        return;
    }
    const auto settings = settings_of(call.parameters);
    log::failure(start_job(settings.resource, jobs::move_report, [=](Deadline) -> Result<> {
        const auto term = model::WriterRecord::parse(untold->record);
        RETURN_IF_ERROR(term);
        tell_move(settings, *term, *untold);
        return {};
    }));
}

void keep_history(const std::string& resource, const std::string& writer)
{
    const auto deadline = Deadline::after(record_budget);
    do {
        pause_for(clients_first);
        if (deadline.passed()) {
            // A slow writer tells later, and complete_history() may have been first.
            log::info(
                cat("the writer change to ",
                    writer,
                    " is not recorded yet; the next monitor operation checks again"));
            return;
        }
    } while (!add_told_move(resource, writer, deadline));
    collect_losses(resource);
}

void catch_up_history(const std::string& resource, const std::string& writer)
{
    static_cast<void>(add_told_move(resource, writer, Deadline::after(record_budget)));
}

void finish_history(const std::string& resource)
{
    const auto& state = read_agent_state(resource);
    if (uptime_ms() < state.asks_for_move_until_ms && !state.role.writer.empty()) {
        const auto writer = state.role.writer;
        static_cast<void>(add_told_move(resource, writer, Deadline::after(hearsay_budget)));
    }
}

bool complete_history(const std::string& resource, const model::WriterRecord& last)
{
    if (!model::is_new_opening(last, config::HistoryFile(resource).read().value_or({}))) {
        return false;
    }
    const auto catch_up = [=](Deadline) {
        catch_up_history(resource, last.writer);
        return Result<>();
    };
    log::failure(start_job(resource, jobs::history, catch_up, IfRunning::wait));
    return wall_clock_ms() - last.opened_at_ms < recent_ms; // of an older move nobody may ever tell
}

void tell_own_history(const std::string& resource, const std::string& host)
{
    std::vector<std::string> lines;
    std::vector<std::string> events;
    for (const auto& entry : config::HistoryFile(resource).read().value_or({})) {
        if (is_finding_of(entry, host)) {
            lines.push_back(print_entry(entry));
        } else if (
            const auto* event = std::get_if<model::EventEntry>(&entry);
            event != nullptr && event->host == host) {
            events.push_back(print_entry(entry));
        }
    }
    lines.erase(lines.begin(), lines.end() - std::min(std::ssize(lines), most_told));
    lines.insert(
        lines.end(), events.end() - std::min(std::ssize(events), most_events_told), events.end());
    log::failure(ClusterMemory(resource).write_losses(lines, Deadline::after(record_budget)));
}

void keep_loss(const std::string& resource, const model::LossEntry& loss)
{
    keep_finding(resource, loss.host, loss);
}

void settle_loss(const std::string& resource, const std::string& host, std::uint64_t own)
{
    auto history = config::HistoryFile(resource).read().value_or({});
    // The former writer's transactions say nothing about its successor's older rows.
    std::erase_if(history, [](const model::HistoryEntry& entry) {
        const auto* move = std::get_if<model::MoveEntry>(&entry);
        return move != nullptr &&
               contains(move->possible_loss, cat(move->to, " ", model::inherited_data_words));
    });
    if (const auto settled = model::settled_move(history, host, own)) {
        keep_finding(resource, host, *settled);
    }
}

void collect_losses(const std::string& resource)
{
    const auto deadline = Deadline::after(record_budget);
    const config::HistoryFile history(resource);
    const auto known = history.read().value_or({});
    for (const auto& line : ClusterMemory(resource).read_losses(deadline)) {
        const auto entry = model::parse_entry(line);
        const auto* move = entry ? std::get_if<model::MoveEntry>(&*entry) : nullptr;
        if (entry && !std::ranges::contains(known, *entry) &&
            (move == nullptr || has_move(known, *move))) {
            log::failure(history.append(*entry, deadline));
        }
    }
}

} // namespace mmm::mysql
