// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether the parameters of ocf:mmm:mysql are usable on this host.
#pragma once

#include "lib/base/result.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Checks the values on this host: programs, directories, password file, host names. Returns the
/// first fault as an error of the right kind, naming parameter, value and remedy. Needs no running
/// server and no cluster. If the cluster's node list is available, checks `masters` against it.
Result<> check_settings(const ocf::Call& call, const Settings& settings);

} // namespace mmm::mysql
