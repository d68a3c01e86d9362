// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/promotion/verdict.h"

#include "lib/base/cat.h"

namespace mmm::model {

void Verdict::refuse(const std::string& reason, bool may_pass)
{
    if (!view_.rules.loss_accepted.empty()) {
        plan.accepted_loss.push_back(cat("accepted ", view_.rules.loss_accepted, ": ", reason));
    } else if (!refusal) {
        refusal = Refusal{.reason = reason, .may_pass = may_pass};
    }
}

void Verdict::add(const Gap& gap)
{
    // Nothing fails over between sites by itself.
    if (!view_.is_lossless() && !view_.is_cut_over()) {
        plan.possible_loss.push_back(gap.what);
        plan.is_loss_known = plan.is_loss_known || gap.is_known;
        return;
    }
    refuse(
        cat(gap.what,
            "; ",
            gap.remedy,
            ", or promote anyway and accept the loss: ",
            view_.is_cut_over() ? "mmm_site promote --accept-loss"
                                : cat("mmm_control promote --accept-loss ", view_.self.name)),
        gap.may_pass);
}

void Verdict::check_semi_sync()
{
    if (commits_need_replica(view_.opening_durability()) &&
        !view_.self.facts->semi_sync.available) {
        refuse(
            cat("durability=lossless needs semi-synchronous replication, which the server of ",
                view_.self.name,
                " does not have; load its plugins, or set durability=available, with which a "
                "failover can lose commits"));
    }
}

void Verdict::open(bool forgets_source)
{
    if (view_.self.facts->semi_sync.available) {
        plan.steps.emplace_back(RequireAcknowledgement{view_.opening_durability()});
    }
    plan.steps.emplace_back(OpenForWrites{});
    if (forgets_source) {
        plan.steps.emplace_back(ForgetSource{});
    }
    plan.steps.emplace_back(TakeOverEvents{view_.rules.events});
}

} // namespace mmm::model
