// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What an operator has ordered is information, and no alarm. Pure.
#pragma once

#include "lib/tools/model/findings/finding.h"

#include <string>

namespace mmm::model {

/// The host that the expiring constraint of a switchover names; empty without one.
std::string ordered_writer(const Observation& seen);

/// True for the kinds of findings that a switchover or a restart brings with it.
bool comes_with_planned_work(const Finding& finding);

/// Turns findings into information. A switchover or restart ends by itself, and is excused until it
/// is overdue. Any other order is excused while a failover would work. Nothing is while clients
/// cannot write.
void excuse_ordered_work(const Observation& seen, Assessment& made);

} // namespace mmm::model
