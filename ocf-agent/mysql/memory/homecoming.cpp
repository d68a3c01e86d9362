// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/memory/homecoming.h"

#include "lib/base/text.h"
#include "lib/node/agent_state.h"
#include "lib/node/epoch_store.h"
#include "lib/node/note_store.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/start_budget.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

/// The last writer was reinstalled, and its node made again. Its old identity is still needed:
/// MySQL would silently skip the transactions that it wrote under the same server_id.
Result<> restore_from_mark(
    const std::string& node, const Settings& settings, const model::Terms& terms, Deadline deadline)
{
    const auto epoch = read_epoch(settings.resource, deadline);
    RETURN_IF_ERROR(epoch);
    const auto term = terms.forgotten({epoch->last_mark()});
    return term && term->writer == node ? TermStore(settings).record(*term, deadline) : Result<>();
}

/// A power cut of all hosts can take the newest record out of the configuration, somebody may have
/// removed it, and a released version may not have written it yet. The others must not take the
/// writer before for the last one.
Result<> restore_own_record(
    const std::string& node, const Settings& settings, const model::Terms& terms, Deadline deadline)
{
    const auto notes = read_host_notes(settings.resource);
    RETURN_IF_ERROR(notes);
    if (!notes->term.record) {
        return notes->is_data_unknown ? restore_from_mark(node, settings, terms, deadline)
                                      : Result<>();
    }
    const auto known = terms.last().value_or(model::WriterRecord());
    const auto& own = *notes->term.record;
    // This host may know of the move from its own history alone.
    const auto kept = std::ranges::find(terms.recorded, own.writer, &model::WriterRecord::writer);
    const bool is_missing = known.writer == own.writer && known.move == own.move
                                ? kept == terms.recorded.end() || kept->move < own.move
                                : model::follows_directly(own, known);
    if (!is_missing) {
        if (own.move <= known.move) {
            return {};
        }
        // Without a sign that records were lost, the notes may be from before a restore of all
        // hosts.
        const auto epoch = read_epoch(settings.resource, deadline);
        RETURN_IF_ERROR(epoch);
        if (epoch->is_current(settings.resource) && epoch->last_mark().move != own.move) {
            return {};
        }
    }
    // The notes have the record as the term began, without the warnings that came later.
    const bool was_amended = notes->seen_term.is_later_than(own.mark());
    return TermStore(settings).record(was_amended ? model::without_promises(own) : own, deadline);
}

} // namespace

Result<std::optional<model::WriterRecord>>
announce_return(const ocf::Call& call, const Settings& settings)
{
    const auto& node = call.environment.node;
    const ClusterMemory memory(call.environment.resource);
    const auto deadline = tool_deadline_of_start(call);
    // A closing that stayed would pass for the bound of a server that has been started since.
    RETURN_IF_ERROR(memory.forget_closing(deadline));
    RETURN_IF_ERROR(memory.forget_departure(node, deadline));
    const auto terms = TermStore(settings).read(deadline, call.environment.lists.all);
    RETURN_IF_ERROR(terms);
    auto last = terms->last();
    auto done = restore_own_record(node, settings, *terms, deadline);
    if (done && last && contains(last->absent, node)) {
        done = memory.write_return(node, last->move, deadline);
    }
    RETURN_IF_ERROR(done);
    return last;
}

Result<> forget_outdated_departure(const ocf::Call& call)
{
    const auto& resource = call.environment.resource;
    const auto role = read_agent_state(resource).role;
    const ClusterMemory memory(resource);
    const auto deadline = call.deadline.within(tool_budget);
    if (!role.has_told_bound) {
        return role.bystander.empty() ? memory.forget_departure(call.environment.node, deadline)
                                      : Result<>();
    }
    // A bystander reports again what the writer has removed with the other old records.
    const auto told = memory.read_departure(call.environment.node, deadline);
    RETURN_IF_ERROR(told);
    return *told ? Result<>()
                 : change_role(resource, [](model::Role& now) { now.has_told_bound = false; });
}

} // namespace mmm::mysql
