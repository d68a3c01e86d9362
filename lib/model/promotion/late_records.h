// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Released versions record a term up to ten seconds after the writer has opened, and a power cut of
// all hosts can take the newest record along. A writer may then have served of which no record
// tells. These rules look for such a writer; all of them do nothing without PromotionRules::late.
// Pure.
#pragma once

#include "lib/model/promotion/promotion_view.h"

#include <optional>
#include <string>

namespace mmm::model {

/// So many hosts are silent that a later writer and the replica that acknowledged for it may both
/// be among them.
bool may_hide_later_writer(const PromotionView& view);

/// With durability=lossless: the candidate is the last writer on record, another master is silent,
/// and by the transactions or the source of `host` that master may have been the writer since.
bool shows_later_writer(const HostFacts& host, const PromotionView& view);

/// What `master` wrote by itself may be the work of a term that is not on record.
bool may_have_been_later_writer(const HostFacts& master, const PromotionView& view);

/// The cluster has told of a promotion of another host since the last term on record.
bool is_another_promoted_since(const PromotionView& view);

/// Why a later writer may have taken acknowledged transactions along; nothing without a sign of
/// such a writer. `reach` is what the candidate will have.
std::optional<std::string>
gap_of_later_writer(const PromotionView& view, const Transactions& reach);

} // namespace mmm::model
