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

/// MySQL and MariaDB both support a replica of the source's major version or a newer one; patch
/// releases do not matter. An older replica may work for a while, but stops at the first event that
/// it does not know: a MySQL 5.7 replica of 8.0 stops at once. Neither product understands the
/// other's GTIDs.
CanFollow
can_follow(const std::optional<ServerSeries>& replica, const std::optional<ServerSeries>& source);

/// "MySQL 8.0", "MariaDB 10.11"
std::string display_name(const ServerSeries& series);

/// Returns the version in the output of a server's --version; empty if there is none.
std::string version_in_banner(std::string_view banner);

} // namespace mmm::model
