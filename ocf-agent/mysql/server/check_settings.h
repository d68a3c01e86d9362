// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether the parameters of ocf:mmm:mysql are usable on this host.
#pragma once

#include "lib/base/result.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// What can be wrong with the values on this host: programs, directories, password file, host
/// names. Returns the first fault as an error with the right kind, naming parameter, value and
/// remedy. Needs no running server and no cluster; with a cluster's node list it checks `masters`
/// against it.
Result<> check_settings(const ocf::Call& call, const Settings& settings);

} // namespace mmm::mysql
