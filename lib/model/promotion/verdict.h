// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What both ways of catching up share: the plan as it grows, the refusals, and the opening. Pure.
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

    /// The first reason is told, unless the operator has accepted that something is lost.
    void refuse(const std::string& reason, bool may_pass = false);

    /// The one place where durability decides: a gap is refused, or it is told.
    void add(const Gap& gap);

    /// Refuses durability=lossless on a server that cannot make commits wait.
    void check_semi_sync();

    /// The last steps. Commits wait for a replica from the very first one on.
    void open(bool forgets_source);

    Plan plan;
    std::optional<Refusal> refusal;

private:
    const PromotionView& view_;
};

} // namespace mmm::model
