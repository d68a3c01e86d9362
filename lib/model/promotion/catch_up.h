// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How the candidate fetches all available transactions before it becomes writable: by GTID, or by
// binlog file and position. Pure.
#pragma once

#include "lib/model/promotion/promotion_view.h"
#include "lib/model/writer/plan.h"

namespace mmm::model {

/// plan_promotion() with GTID.
Decision plan_promotion_by_gtid(const PromotionView& view);

/// plan_promotion() without GTID. The received_place of every host must be the end of its last
/// completely received transaction. If another host is ahead, replication on `self` must be
/// stopped, and rules.catch_up gives the position in that host's binlog at which `self` continues.
Decision plan_promotion_by_place(const PromotionView& view);

} // namespace mmm::model
