// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether a host's data directory has tables that the cluster did not make. Such data may exist
// nowhere else, so it is kept when the host gets new data.
#pragma once

#include "lib/tools/copies/local_server.h"

#include <string>

namespace mmm::replace {

/// Call this on `host`, before its notes are dropped. What cannot be read counts as foreign.
bool has_foreign_data(
    const std::string& database, const std::string& host, const copies::LocalServer& server);

} // namespace mmm::replace
