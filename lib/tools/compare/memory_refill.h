// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Copies a MEMORY table to a replica whose start has emptied it.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/compare/gentle_read.h"

namespace mmm::control {

/// Replaces the host's rows with the source's, outside the binary log. False if the sessions could
/// not be aligned. Errors: those of gentle_read.h; query_failed if the table has an INSERT trigger,
/// which would fire on the host.
Result<bool> refill_memory_table(Alignment what, const CompareMonitor& monitor);

} // namespace mmm::control
