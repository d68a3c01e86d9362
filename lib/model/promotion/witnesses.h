// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// For each host one answer to the question: what can the host have acknowledged? Pure.
#pragma once

#include "lib/model/promotion/promotion_view.h"

#include <optional>
#include <string>

namespace mmm::model {

/// How a bound is known, or why there is none.
enum class Basis {
    closed,   ///< the writer said what it had when it was closed
    own_log,  ///< the writer is the candidate, and its log is whole
    answered, ///< the host's server has just told all that it holds
    departed, ///< the host left, or ceased to acknowledge, and the cluster noted what it had
    unproven, ///< the host may have lost some of what it had acknowledged
    alone,    ///< the writer has committed without a replica, and cannot say how far
    silent
};

struct Witness {
    std::string host;
    std::optional<Transactions> acknowledged_at_most; ///< nothing: unknown
    Basis basis = Basis::silent;
};

/// The last writer's own bound: clients were told of nothing beyond. Nothing when the bounds of
/// the other hosts have to do instead; they cannot for a writer that was alone. There must be a
/// last term.
std::optional<Witness> witness_of_writer(const PromotionView& view);

/// The bound of another host, the candidate included.
Witness witness_of(const std::string& host, const PromotionView& view);

/// The last writer's server answers, and has not lost the end of its log.
bool does_writer_answer(const PromotionView& view);

/// Why a host that answers cannot give the candidate what it holds; empty when the host can.
std::string why_no_source(const HostFacts& host, const PromotionView& view);

} // namespace mmm::model
