// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A copy by MySQL's CLONE as one stream, with the tables that CLONE leaves empty.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/model/copies/copy_position.h"

#include <cstdint>
#include <string>

namespace mmm::copies {

/// The local server's data in a directory beside it that is not there yet, complete and checked.
/// While a server with tables that are not InnoDB's is copied, it commits nothing; so
/// `limit_rate` (bytes a second, or 0) holds only for other servers.
Result<model::CopyPosition> make_whole_clone(
    const LocalServer& server,
    const std::string& directory,
    std::uint64_t limit_rate,
    const Stopped& stopped);

/// Of a copy by CLONE alone on which a server has started. Errors: tool_failed when it has tables
/// that are not InnoDB's, and are therefore empty.
Result<> check_clone_is_whole(const std::string& directory);

} // namespace mmm::copies
