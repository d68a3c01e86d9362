// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// For each host, an upper bound on the transactions that it can have acknowledged. Pure.
#pragma once

#include "lib/model/promotion/promotion_view.h"

#include <optional>
#include <string>

namespace mmm::model {

/// How a bound is known, or why there is none.
enum class Basis {
    closed,     ///< the writer reported its GTID set when it was made read-only
    own_log,    ///< the writer is the candidate, and its binlog is complete
    answered,   ///< the host's server has just reported all its transactions
    departed,   ///< the host left or stopped acknowledging; the cluster recorded its GTID set
    unproven,   ///< the host may have lost transactions that it had acknowledged
    alone,      ///< the writer committed without a replica, and cannot report how much
    other_data, ///< the host answers, but not with the data that it had in the term
    silent
};

struct Witness {
    std::string host;
    std::optional<Transactions> acknowledged_at_most; ///< empty if unknown
    Basis basis = Basis::silent;
};

/// Returns what the last writer's transactions are known by. After a crash MySQL has a new
/// server_uuid.
ServerIdentity identity_in_term(const ServerFacts& writer, const WriterRecord& term);

/// Returns the last writer's own bound: no commit beyond it was confirmed to a client. Empty if the
/// bounds of the other hosts must be used instead. They cannot be used if the writer committed
/// without a replica. Requires a last term.
std::optional<Witness> witness_of_writer(const PromotionView& view);

/// Returns the bound of any other host, including the candidate.
Witness witness_of(const std::string& host, const PromotionView& view);

/// True if the host's server answers, but may not have the data that it had in the last term.
bool has_other_data(const std::string& host, const PromotionView& view);

/// Returns the view's rules with all hosts that the last term knew, also those that were removed
/// from the cluster, and without the departures that may be of an earlier absence.
PromotionRules with_witnesses_of_term(const PromotionView& view);

/// True if the last writer's server answers with its data, and has not lost the end of its binlog.
bool does_writer_answer(const PromotionView& view);

/// Returns why the candidate cannot fetch transactions from this reachable host; empty if it can.
std::string why_no_source(const HostFacts& host, const PromotionView& view);

} // namespace mmm::model
