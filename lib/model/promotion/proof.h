// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The proof: the candidate will have all that the last term's writer can have acknowledged, by that
// writer's own bound, or by the bounds of all other hosts. Pure.
#pragma once

#include "lib/model/promotion/promotion_view.h"

#include <string>
#include <vector>

namespace mmm::model {

/// Something that may be missing.
struct Gap {
    std::string what;
    /// What an operator can do, short of giving the transactions up.
    std::string remedy = "bring that host back";
    /// Asking again may close the gap, as when a host is just being started.
    bool may_pass = true;
    /// Acknowledged writes are known to be missing; else they only may be.
    bool is_known = false;
};

struct Proof {
    std::vector<Gap> gaps; ///< none: nothing is missing
    /// Why hosts that did not answer do not matter.
    std::vector<std::string> reasons;
};

/// `reach` is what the candidate will have once its plan is carried out.
Proof prove_completeness(const PromotionView& view, const Transactions& reach);

/// The gaps that no transactions close, with or without GTID: data that replication has not brought
/// to the candidate, and commits that strangers have released.
std::vector<Gap> gaps_of_set_up(const PromotionView& view);

/// The last writer's own bound is known, so that the other hosts need not be heard.
bool knows_the_last_writes(const PromotionView& view);

} // namespace mmm::model
