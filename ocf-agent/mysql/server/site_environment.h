// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The time zone and the allocator that a server has got from its systemd unit. The cluster starts
// the server without that unit, and must give it the same.
#pragma once

#include "lib/node/settings.h"

#include <sys/types.h>

#include <string>
#include <vector>

namespace mmm::mysql {

/// Stores those variables of a server that the agent has not started. Once the file is there,
/// it belongs to the operator.
void keep_site_environment(const Settings& settings, pid_t server);

/// "NAME=VALUE". The server's account can have forged them, so a server that starts as root gets
/// only the time zone.
std::vector<std::string> site_environment(const Settings& settings, bool starts_as_root);

} // namespace mmm::mysql
