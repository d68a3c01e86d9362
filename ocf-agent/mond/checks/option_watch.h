// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reports to the cluster which settings in the option files wait for a restart of the server.
#pragma once

#include "lib/model/host/check_schedule.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mond {

/// In milliseconds since the epoch. Not the time of the content, which `cp -p` keeps.
std::int64_t last_change_of(const std::string& path);

/// The same of an option file and all that it includes.
std::int64_t last_change_of_options(const std::string& config);

/// Looks at the files' timestamps. Reads the options only after a server start, after a change, and
/// while a setting is pending.
Result<model::Checked> check_option_files(const mysql::Settings& settings, const ocf::Call& call);

} // namespace mmm::mond
