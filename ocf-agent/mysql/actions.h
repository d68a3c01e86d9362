// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The actions of ocf:mmm:mysql, one file each, and the code that several of them share.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/node/agent_state.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

ocf::Outcome start(const ocf::Call& call);
ocf::Outcome stop(const ocf::Call& call);
ocf::Outcome monitor(const ocf::Call& call);
ocf::Outcome promote(const ocf::Call& call);
ocf::Outcome demote(const ocf::Call& call);
ocf::Outcome notify(const ocf::Call& call);
ocf::Outcome validate_all(const ocf::Call& call);
ocf::Outcome reload_agent(const ocf::Call& call);

/// From this OCF_CHECK_LEVEL on validate-all and monitor run the preflight.
constexpr int preflight_level = 10;

/// Returns the agent with its tables, which include the parameter defaults.
const ocf::Agent& agent();

/// Returns one line for each fault of settings, privileges or topology that the preflight finds.
Result<std::vector<std::string>> run_preflight(const ocf::Call& call, const Settings& settings);

} // namespace mmm::mysql
