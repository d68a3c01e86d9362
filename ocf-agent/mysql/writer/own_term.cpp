// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/writer/own_term.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/config/history_file.h"
#include "lib/node/agent_state.h"
#include "lib/node/epoch_store.h"
#include "lib/node/log_files.h"
#include "lib/node/note_store.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/memory/homecoming.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

/// A change of admin_epoch alone raises no notice, so the writer also reads its record this often.
constexpr std::int64_t term_check_interval_ms = 30000;

/// The writer's term, from whichever place still has it.
std::optional<model::WriterRecord>
find_own_term(const std::string& node, const model::HostNotes& notes, const model::Terms& terms)
{
    auto own = notes.term.is_last ? notes.term.record : std::nullopt;
    for (const auto* records : {&terms.recorded, &terms.told}) {
        const auto found = std::ranges::find(*records, node, &model::WriterRecord::writer);
        if (found != records->end()) {
            own = model::later_of(std::move(own), *found);
        }
    }
    return own;
}

/// For a server that was writable already when the cluster found it, under a new resource name for
/// example. Without a term there would be no failover.
model::WriterRecord term_from_now(
    const std::string& node,
    const Settings& settings,
    const model::ServerFacts& facts,
    const model::TermMark& last)
{
    const auto history = config::HistoryFile(settings.resource).read().value_or({});
    model::WriterRecord term;
    term.move = std::max(model::Terms().next_number(history), last.move + 1);
    term.writer = node;
    term.identity = facts.identity;
    term.opened = facts.executed;
    term.opened_place = facts.binlog_place;
    term.opened_at_ms = wall_clock_ms();
    term.is_written_first = true;
    return term;
}

Result<> record_again(
    const ocf::Call& call, const Settings& settings, const model::WriterRecord& term, bool is_new)
{
    if (is_new) {
        log::notice(cat(term.writer, " was writable when the cluster found it: it is the writer"));
    } else {
        log::warning(
            cat("the cluster's configuration lacks the latest record of writer change number ",
                term.move,
                ": recording that change again; somebody has removed node attributes or pushed a "
                "saved configuration, so check that none of your own configuration changes is lost "
                "(pcs config)"));
    }
    update_agent_state(settings.resource, [](AgentState& state) {
        state.writer_watch.surveyed.clear();
        state.told_events.reset();
    });
    return TermStore(settings).record(term, call.deadline.within(tool_budget));
}

Result<> restore_term(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts,
    const model::TermMark& last)
{
    const auto& node = call.environment.node;
    const auto notes = read_host_notes(settings.resource).value_or({});
    // mmm_mond may add a killed commit to the record at any time.
    const auto lock = lock_term(settings.resource, call.deadline.within(tool_budget));
    const auto terms =
        lock ? TermStore(settings).read(call.deadline.within(tool_budget)) : lock.error();
    RETURN_IF_ERROR(terms);
    auto own = find_own_term(node, notes, *terms);
    const bool is_first = !own && last.move == 0 && notes.seen_term.move == 0;
    if (!own && !terms->last() && settings.source.empty() && call.environment.expects_promoted()) {
        own = term_from_now(
            node, settings, facts, notes.seen_term.is_later_than(last) ? notes.seen_term : last);
    }
    if (!own || !own->is_written_first) {
        return {};
    }
    own->files = identity_of_files(settings.datadir);
    if (const auto again = model::term_to_record_again(*own, *terms, {last, notes.seen_term})) {
        RETURN_IF_ERROR(record_again(call, settings, *again, is_first));
    } else if (const auto term = terms->last(); !term || term->writer != node) {
        return {};
    }
    if (!notes.term.is_last || notes.term.move != own->move) {
        const auto log = server.read_binary_log();
        RETURN_IF_ERROR(log);
        // The monitor reports notes that cannot be written.
        static_cast<void>(note_own_term(settings.resource, *own, *log));
    }
    return {};
}

/// After an old push nobody knows which of the records are still true. The survey gives the term
/// its durability back.
Result<> renew_old_records(const ocf::Call& call, const Settings& settings)
{
    const auto deadline = call.deadline.within(tool_budget);
    log::warning(
        "somebody has pushed a saved configuration, removed the property mmm-epoch or "
        "changed admin_epoch: renewing the cluster's records of the writer");
    const auto nodes = cluster::PacemakerTools().read_nodes(deadline);
    RETURN_IF_ERROR(nodes);
    update_agent_state(
        settings.resource, [](AgentState& state) { state.writer_watch.surveyed.clear(); });
    RETURN_IF_ERROR(TermStore(settings).amend(
        call.environment.node,
        [](model::WriterRecord& term) { term = model::without_promises(term); },
        deadline));
    for (const auto& node : *nodes) {
        RETURN_IF_ERROR(ClusterMemory(settings.resource).forget_departure(node.name, deadline));
    }
    return raise_epoch(settings.resource, model::EpochStep::renewal, deadline);
}

/// The property may have been removed, and versions up to 0.4.0 do not write it.
Result<>
restore_term_mark(const ocf::Call& call, const Settings& settings, const model::TermMark& last)
{
    const auto deadline = call.deadline.within(tool_budget);
    const auto term = TermStore(settings).read_record(call.environment.node, deadline);
    RETURN_IF_ERROR(term);
    return *term && (*term)->mark().is_later_than(last) ? raise_epoch(
                                                              settings.resource,
                                                              model::EpochStep::amendment,
                                                              deadline,
                                                              (*term)->mark().to_text())
                                                        : Result<>();
}

Result<> mend_records(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts)
{
    const auto epoch = read_epoch(settings.resource, call.deadline.within(tool_budget));
    RETURN_IF_ERROR(epoch);
    RETURN_IF_ERROR(restore_term(call, settings, server, facts, epoch->last_mark()));
    RETURN_IF_ERROR(forget_outdated_departure(call));
    return epoch->is_current(settings.resource)
               ? restore_term_mark(call, settings, epoch->last_mark())
               : renew_old_records(call, settings);
}

} // namespace

Result<> note_own_term(
    const std::string& resource, const model::WriterRecord& term, const db::BinaryLog& log)
{
    return change_notes(resource, [&](model::HostNotes& notes) {
        notes.opened(
            {.move = term.move,
             .record = term,
             .boot = this_boot(),
             .log = log.base,
             .can_roll_back = log.can_roll_back,
             .whole_data = term.whole_data});
        notes.quarantine.reset();
    });
}

void keep_term(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts)
{
    const auto state = read_agent_state(settings.resource);
    const auto configuration = state.order ? state.order->configuration : "";
    const bool has_changed =
        !configuration.empty() && configuration != state.compared_configuration;
    // Pacemaker does not write its file for a change of admin_epoch alone.
    const bool is_due =
        has_changed || uptime_ms() - state.writer_sought_at_ms >= term_check_interval_ms;
    if (!call.environment.promotable || !is_due) {
        return;
    }
    if (const auto kept = mend_records(call, settings, server, facts); !kept) {
        log::info(
            cat("could not check the cluster's record of the current writer: ",
                kept.error().message,
                "; the agent checks again later"));
        return;
    }
    update_agent_state(settings.resource, [&](AgentState& now) {
        now.compared_configuration = configuration;
        now.writer_sought_at_ms = uptime_ms();
        if (has_changed && model::needs_proof(settings.durability)) {
            now.writer_watch.surveyed.clear(); // a host may have come back, or been removed
        }
    });
}

} // namespace mmm::mysql
