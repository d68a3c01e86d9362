// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Finds the transactions that the writer lacks: in this host's binary log, and in the copies that
// the agent has kept of earlier logs.
#pragma once

#include "lib/tools/copies/own_binary_log.h"
#include "lib/tools/model/stranded/stranded_text.h"

namespace mmm::control {

/// Adds them to the review in the order of the log, and says there what it could not find. Errors:
/// those of a file; unsupported for an encrypted log.
Result<> read_stranded(
    const copies::OwnBinaryLog& log,
    const model::Transactions& of_writer,
    model::StrandedReview& review);

} // namespace mmm::control
