// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Carries out lib/model/promotion/change_to_lossless.h.
#pragma once

#include "lib/model/writer/host_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

/// For the writer's monitor. Returns `settings`, but with durability=available while the change to
/// the default must wait. It then tells the cluster why.
Settings with_durability_for_now(
    const ocf::Call& call, const Settings& settings, const model::HostFacts& self);

/// True if the writer's last monitor has found that the change must wait.
bool is_still_available(const std::string& resource);

} // namespace mmm::mysql
