// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The agent's part of rebuild=auto: it notes why the host needs new data, and starts
// `mmm_clone --auto`, which decides whether that is safe.
#pragma once

#include "lib/model/following/repair.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>

namespace mmm::mysql {

/// For each look at a running replica; `defect` is empty for one that needs no new data.
void report_defect(
    const ocf::Call& call, const Settings& settings, const std::optional<model::Defect>& defect);

/// For a server that has crashed, or could not start. Works in the background.
void look_for_defect_of_data(const ocf::Call& call, const Settings& settings);

/// Call this while the server runs.
void note_place_of_data(const Settings& settings);

} // namespace mmm::mysql
