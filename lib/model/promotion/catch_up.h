// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How a host gets all that there is before it opens: by GTID, or by places in logs. Pure.
#pragma once

#include "lib/model/promotion/promotion_view.h"
#include "lib/model/writer/plan.h"

namespace mmm::model {

/// plan_promotion() with GTID.
Decision plan_promotion_by_gtid(const PromotionView& view);

/// plan_promotion() without GTID; received_place of every host is that of the last transaction it
/// received in full. For a host that is ahead, rules.catch_up tells where `self`, which stands
/// still, goes on there.
Decision plan_promotion_by_place(const PromotionView& view);

} // namespace mmm::model
