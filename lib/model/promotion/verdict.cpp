// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/promotion/verdict.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"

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
    const auto with_override = [&](const std::string& gaps) {
        return formatted(
            "{}, or promote anyway and accept the loss: {}",
            gaps,
            view_.is_cut_over() ? "mmm_site promote --accept-loss"
                                : cat("mmm_control promote --accept-loss ", view_.self.name));
    };
    const auto named = formatted("{}; {}", gap.what, gap.remedy);
    const bool is_refused_for_gaps = !refusal || !named_gaps_.empty();
    refuse(with_override(named), gap.may_pass);
    if (refusal && is_refused_for_gaps) {
        named_gaps_.push_back(named);
        refusal->reason = with_override(join(named_gaps_, ". Also, "));
    }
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
