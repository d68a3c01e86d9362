// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/transaction_drain.h"

#include <algorithm>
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

std::set<std::uint16_t> long_reads_in(const DrainLook& look)
{
    using std::chrono::seconds;
    std::set<std::uint16_t> ports;
    for (const auto& session : look.sessions) {
        const auto transaction =
            std::ranges::find(look.transactions, session.id, &UnfinishedTransaction::session);
        const bool reads = transaction == look.transactions.end()
                               ? !session.may_be_committing
                               : transaction->only_reads ||
                                     (!transaction->has_changes && !session.may_be_committing);
        const auto quiet = look.quiet.find(session.port);
        if (!session.running || !reads || quiet == look.quiet.end()) {
            continue;
        }
        // The server counts whole seconds. It shows only a procedure's present statement, so a
        // request that is much older than that statement may have written before.
        const bool is_long = quiet->second >= seconds(1) || *session.running >= seconds(2);
        if (is_long && quiet->second < *session.running + seconds(1)) {
            ports.insert(session.port);
        }
    }
    return ports;
}

DrainStep
plan_drain_step(const DrainLook& look, const DrainStep& before, std::chrono::milliseconds patience)
{
    std::map<std::uint64_t, UnfinishedTransaction> by_session;
    for (const auto& transaction : look.transactions) {
        by_session[transaction.session] = transaction;
    }
    DrainStep step;
    step.delays_commits = before.delays_commits;
    const auto long_reads = long_reads_in(look);
    for (const auto& session : look.sessions) {
        if (long_reads.contains(session.port)) {
            continue;
        }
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
