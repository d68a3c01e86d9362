// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The hosts that corosync has just lost. mmm_mond records them below /run, so that the promotion
// that follows does not wait for their answer. Old entries are ignored: if one was never removed, a
// live host would not be asked for its transactions.
#pragma once

#include "lib/base/result.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace mmm::mysql {

/// Maps a host's name to when it was lost, in milliseconds of this host's uptime.
using LostHosts = std::map<std::string, std::int64_t>;

Result<> note_lost_hosts(const std::string& resource, const LostHosts& hosts);

/// Omits hosts that were lost more than a minute ago.
LostHosts lost_hosts(const std::string& resource);

/// However long ago that was; nothing for a host that is not lost.
std::optional<std::int64_t>
milliseconds_since_loss(const std::string& resource, const std::string& host);

} // namespace mmm::mysql
