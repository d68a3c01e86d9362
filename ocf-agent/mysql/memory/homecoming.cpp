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

/// A power cut of all hosts can take the newest record out of the configuration, and a released
/// version may not have written it yet. The others must not take the writer before for the last
/// one.
Result<> restore_own_record(const Settings& settings, const model::Terms& terms, Deadline deadline)
{
    const auto notes = read_host_notes(settings.resource);
    const auto known = terms.last();
    if (!notes || !notes->term.record || !known) {
        RETURN_IF_ERROR(notes);
        return {};
    }
    const auto& own = *notes->term.record;
    // This host may know of the move from its own history alone.
    const auto kept = std::ranges::find(terms.recorded, own.writer, &model::WriterRecord::writer);
    const bool is_missing = known->writer == own.writer && known->move == own.move
                                ? kept == terms.recorded.end() || kept->move < own.move
                                : model::follows_directly(own, *known);
    const auto is_current =
        own.move > known->move ? are_records_current(settings.resource, deadline) : true;
    RETURN_IF_ERROR(is_current);
    return is_missing || !*is_current ? TermStore(settings).record(own, deadline) : Result<>();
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
    auto done = restore_own_record(settings, *terms, deadline);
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
