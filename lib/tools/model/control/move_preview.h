// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a planned move of the writer would do, and what the servers have against it. Pure.
#pragma once

#include "lib/model/promotion/decide.h"
#include "lib/model/server/server_activity.h"
#include "lib/model/writer/backlog.h"
#include "lib/model/writer/writer_plans.h"
#include "lib/tools/model/control/left_behind.h"
#include "lib/tools/model/control/move_plan.h"
#include "lib/tools/model/control/unlisted_values.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// What the servers say while the writer is still open.
struct MoveSituation {
    HostFacts candidate;
    std::vector<HostFacts> others; ///< every other host whose server runs; read after the candidate
    std::string writer;            ///< one of the others; empty when there is none
    /// Clients' work on the writer; none when the writer did not say.
    std::optional<std::vector<Blocker>> blockers;
    std::string blockers_error; ///< why not
    /// describe_difference(), if the candidate is known to have other data than the writer.
    std::string difference;
    /// How the candidate keeps up; nothing when one of the two servers did not say.
    std::optional<CatchUp> catch_up;
    std::string catch_up_error; ///< why not, when both had answered the other questions
    /// Its replication stood then. The agent may have started it again since, to retry.
    bool was_stopped = false;
    PromotionRules rules; ///< once the writer is closed where it stands now
    /// Why the rules are not known, and with them the promotion; empty when they are.
    std::string rules_error;
    std::int64_t max_backlog = 60; ///< seconds
    /// How long a demotion waits for statements and locks before it ends their connections.
    std::chrono::seconds grace{3};
    /// What other hosts report of their logins to the candidate, one line for each host that fails.
    std::vector<std::string> failed_logins = {};
    /// A login to the candidate with the replication account has just failed from here, too.
    bool is_login_refused = false;
    /// The candidate's own reports.
    std::vector<Doubt> doubts = {};
};

/// Adds the rules, and what the hosts have reported, to what the servers say.
void add_stored_values(
    const ClusterView& view,
    const MmmView& roles,
    const Result<UnlistedValues>& unlisted,
    MoveSituation& situation);

/// The promotion as the candidate would plan it once the writer is closed where it stands now.
/// Nothing when the candidate does not answer, or the rules are not known.
std::optional<Decision> preview_promotion(const MoveSituation& situation);

/// What speaks against the move, one line each; empty: nothing. What nobody could ask is not among
/// them.
std::vector<std::string> find_objections(const MoveSituation& situation);

/// Why the writer stays untouched for now: the candidate is too far behind, or is behind and does
/// not replicate, and may catch up.
std::optional<std::string> reason_to_wait(const MoveSituation& situation);

/// The one of these objections that no wait ends: with durability=lossless no host is known to
/// follow the candidate. None against the last move of a rolling upgrade, which leaves only the
/// old writer behind.
std::optional<std::string> objection_to_versions(const MoveSituation& situation);

/// Who can follow the candidate, by the versions that the servers say.
Followers find_followers(const MoveSituation& situation);

/// What could not be asked and is no objection, one line each.
std::vector<std::string> find_gaps(const MoveSituation& situation);

/// The steps on both hosts with their reasons, the candidate's lag, clients' work on the writer,
/// who is left behind, and what speaks against the move.
std::string render_preview(const MovePlan& plan, const MoveSituation& situation);

/// A refusal of "move_role" because of objections, in the form of MySQL-MMM's.
std::string objection_reply(
    const MovePlan& plan, const std::vector<std::string>& objections, bool waiting_helps = true);

} // namespace mmm::model
