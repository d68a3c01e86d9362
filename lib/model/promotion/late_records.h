// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Released versions of mmm-ha record a term up to ten seconds after the writer became writable, and
// a power cut of all hosts can lose the newest record. There may then have been a writer that no
// record mentions. These functions look for signs of such a "later writer". They do nothing unless
// PromotionRules::late is set. Pure.
#pragma once

#include "lib/model/promotion/promotion_view.h"

#include <optional>
#include <string>

namespace mmm::model {

/// True if so many hosts are unreachable that both a later writer and the replica that acknowledged
/// its commits may be among them.
bool may_hide_later_writer(const PromotionView& view);

/// For durability=lossless: true if the candidate is the last recorded writer, another master is
/// unreachable, and the transactions or the replication source of `host` suggest that this master
/// has been the writer since.
bool shows_later_writer(const HostFacts& host, const PromotionView& view);

/// True if the transactions that originated on `master` may belong to an unrecorded term.
bool may_have_been_later_writer(const HostFacts& master, const PromotionView& view);

/// True if the cluster has announced another host's promotion since the last recorded term.
bool is_another_promoted_since(const PromotionView& view);

/// Returns why acknowledged transactions may have been lost with a later writer; empty if there is
/// no sign of such a writer. `reach` is the GTID set that the candidate will have.
std::optional<std::string>
gap_of_later_writer(const PromotionView& view, const Transactions& reach);

} // namespace mmm::model
