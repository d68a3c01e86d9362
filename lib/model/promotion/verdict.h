// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Shared by the promotion planners with and without GTID: the plan being built, the refusal, and
// the final steps that make the server writable. Pure.
#pragma once

#include "lib/model/promotion/proof.h"
#include "lib/model/writer/plan.h"

#include <optional>
#include <string>

namespace mmm::model {

class Verdict {
public:
    explicit Verdict(const PromotionView& view)
        : view_(view)
    {
    }

    /// Refuses the promotion; only the first reason is kept. If the operator has accepted a loss,
    /// the reason is added to the plan's accepted_loss instead.
    void refuse(const std::string& reason, bool may_pass = false);

    /// The only place where durability decides: a gap causes a refusal or is reported as a possible
    /// loss. A refusal names every gap, because an operator who overrides it accepts all of them.
    void add(const Gap& gap);

    /// Refuses durability=lossless on a server that cannot make commits wait.
    void check_semi_sync();

    /// Adds the last steps. Semi-sync is enabled first, so even the first commit waits for a
    /// replica.
    void open(bool forgets_source);

    Plan plan;
    std::optional<Refusal> refusal;

private:
    const PromotionView& view_;
    std::vector<std::string> named_gaps_; ///< by the refusal, each with its remedy
};

} // namespace mmm::model
