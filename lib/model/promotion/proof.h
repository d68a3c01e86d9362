// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The proof that the candidate will have every transaction acknowledged in the last term. It uses
// an upper bound on those transactions: the last writer's own, or those of all other hosts. Pure.
#pragma once

#include "lib/model/promotion/promotion_view.h"

#include <string>
#include <vector>

namespace mmm::model {

/// A reason why acknowledged writes may be missing.
struct Gap {
    std::string what;
    /// What an operator can do, short of giving the transactions up.
    std::string remedy = "bring that host back";
    /// True if a retry may close the gap, for example while a host is starting.
    bool may_pass = true;
    /// True if acknowledged writes are known to be missing; false if that is only possible.
    bool is_known = false;
};

struct Proof {
    std::vector<Gap> gaps; ///< empty if nothing is missing
    /// Why hosts that did not answer do not matter.
    std::vector<std::string> reasons;
};

/// `reach` is the GTID set that the candidate will have once its plan is carried out.
Proof prove_completeness(const PromotionView& view, const Transactions& reach);

/// Returns the gaps that fetching transactions cannot close, with or without GTID: data that
/// replication has not brought to the candidate, and commits acknowledged by external semi-sync
/// replicas.
std::vector<Gap> gaps_of_set_up(const PromotionView& view);

/// The sentence for PromotionRules::local_writes.
std::string describe_local_writes(const std::string& host, const std::string& writes);

/// The gap that a host leaves if has_other_data() (witnesses.h).
Gap gap_of_other_data(const std::string& host, const PromotionView& view);

/// True if the last writer's own upper bound is known, so the other hosts need not answer.
bool knows_the_last_writes(const PromotionView& view);

} // namespace mmm::model
