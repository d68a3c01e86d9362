// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Conditions outside the server for the promise that no acknowledged write is lost.
#pragma once

#include "lib/model/server/advice.h"
#include "lib/node/settings.h"

#include <optional>

namespace mmm::mysql {

/// model::lease_against_token() with Corosync's current token time-out. Errors: Corosync does not
/// report it.
Result<std::optional<model::Advice>> find_lease_fault(const Settings& settings, Deadline deadline);

} // namespace mmm::mysql
