// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which server can replicate from which, by their versions. Pure.
#pragma once

#include "lib/model/server/privileges.h"

#include <optional>
#include <string>
#include <string_view>

namespace mmm::model {

enum class CanFollow { yes, no, unknown };

/// Both families support a replica of the source's series or of a newer one; patch releases do not
/// count. An older replica may work for a while, and stops at the first event that it does not
/// know: MySQL 5.7 behind 8.0 at once. Neither family knows the GTIDs of the other.
CanFollow
can_follow(const std::optional<ServerSeries>& replica, const std::optional<ServerSeries>& source);

/// "MySQL 8.0", "MariaDB 10.11"
std::string display_name(const ServerSeries& series);

/// The version in what a server's program prints for --version; empty when there is none.
std::string version_in_banner(std::string_view banner);

} // namespace mmm::model
