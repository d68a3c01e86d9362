// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads the inotify(7) events of a directory.
#pragma once

#include "lib/base/fd.h"

#include <string_view>

namespace mmm::mond {

/// Reads all pending events from a non-blocking descriptor. True if one may concern `file_name`.
bool take_notices_of(const Fd& notices, std::string_view file_name);

} // namespace mmm::mond
