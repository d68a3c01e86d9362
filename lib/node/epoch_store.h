// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads and raises the epoch of the cluster's records (lib/model/term/record_epoch.h).
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/model/term/record_epoch.h"

#include <string>

namespace mmm::mysql {

/// Errors: those of Pacemaker's tools.
Result<model::RecordEpoch> read_epoch(const std::string& resource, Deadline deadline);

/// Call this after each change that a promotion must not miss. Callers may just log a failure: the
/// change itself is in force, and the next one raises the epoch.
Result<> raise_epoch(
    const std::string& resource,
    model::EpochStep step,
    Deadline deadline,
    std::string_view last_term = {});

} // namespace mmm::mysql
