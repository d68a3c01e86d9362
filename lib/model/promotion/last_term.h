// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The first half of the proof: which term was the last one, and what shows that. A record counts
// only if all other memory agrees with it. Otherwise the masters' servers must answer. Pure.
#pragma once

#include "lib/model/promotion/promotion_view.h"
#include "lib/model/promotion/proof.h"
#include "lib/model/term/record_epoch.h"
#include "lib/model/term/terms.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

struct LastTerm {
    /// With Records::outdated it promises nothing, and may have only a number and a writer.
    std::optional<WriterRecord> record;
    Records records = Records::current;
};

/// `seen` are the last terms in the notes of hosts.
LastTerm find_last_term(
    const Terms& terms,
    const RecordEpoch& epoch,
    std::string_view resource,
    std::vector<TermMark> seen);

/// The masters, and the last writer, whose servers have not answered.
std::vector<std::string> unheard_masters(const PromotionView& view);

/// PromotionRules::unheard_node, for Records::unconfirmed. Where commits always wait for a replica
/// there is none, because the replicas have them. `may_go_alone`: without_replica=continue.
std::string find_unheard_node(const PromotionView& view, bool may_go_alone);

/// Returns a gap if a host that does not answer may have been the writer without the records
/// showing what it confirmed to clients.
std::optional<Gap> gap_of_records(const PromotionView& view);

/// For a cluster that has forgotten its last writer: any master may have been that writer, so the
/// candidate needs all their transactions. `reach` is the GTID set that it will have.
std::vector<Gap> gaps_without_record(const PromotionView& view, const Transactions& reach);

} // namespace mmm::model
