// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the agent leaves for `mmm_clone --auto`: why this host needs new data.
#pragma once

#include "lib/base/result.h"
#include "lib/model/following/repair.h"
#include "lib/node/settings.h"

#include <optional>
#include <string>

namespace mmm::mysql {

struct NotedDefect : model::Defect {
    std::int64_t seen_at_ms = 0; ///< of uptime
};

/// Empty if none is noted, or if the data has been replaced since.
std::optional<NotedDefect> read_defect(const Settings& settings);

Result<> write_defect(const Settings& settings, const model::Defect& defect);

/// False if there was none.
bool remove_defect(const std::string& resource);

/// Held by the one process that tries to rebuild this host.
std::string rebuild_lock_path(const std::string& resource);

} // namespace mmm::mysql
