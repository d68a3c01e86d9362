// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/transaction_drain.h"

#include <map>

namespace mmm::model {

namespace {

/// Many clients never end a transaction that has only read, so that one gets less time.
bool may_finish(
    const UnfinishedTransaction& transaction,
    std::chrono::milliseconds elapsed,
    std::chrono::milliseconds patience)
{
    return transaction.age < 2 * patience &&
           elapsed < (transaction.has_changes ? patience : patience / 4);
}

/// Any statement may have committed something by now, and its client must hear of that. Only one
/// that is too old to end soon is not waited for, unless it has changes.
bool is_awaited(const ClientSession& session, bool has_changes, std::chrono::milliseconds patience)
{
    return session.commits || (session.running && (has_changes || *session.running < 2 * patience));
}

} // namespace

DrainStep
plan_drain_step(const DrainLook& look, const DrainStep& before, std::chrono::milliseconds patience)
{
    std::map<std::uint64_t, UnfinishedTransaction> by_session;
    for (const auto& transaction : look.transactions) {
        by_session[transaction.session] = transaction;
    }
    DrainStep step;
    step.delays_commits = before.delays_commits;
    for (const auto& session : look.sessions) {
        const auto found = by_session.find(session.id);
        const bool has_changes = found != by_session.end() && found->second.has_changes;
        step.waits = step.waits || is_awaited(session, has_changes, patience);
        if (found == by_session.end() || session.commits) {
            continue;
        }
        if (may_finish(found->second, look.elapsed, patience)) {
            step.finishing.insert(session.port);
            step.delays_commits = step.delays_commits || found->second.is_between_statements;
        } else if (session.idle && !before.finishing.contains(session.port)) {
            step.given_up.push_back(session);
        }
    }
    if (!step.delays_commits) {
        step.finishing.clear(); // single statements need nothing more from their clients
    }
    step.waits = step.waits || !step.finishing.empty();
    return step;
}

} // namespace mmm::model
