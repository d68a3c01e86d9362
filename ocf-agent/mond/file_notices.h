// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads what inotify(7) tells of a folder.
#pragma once

#include "lib/base/fd.h"

#include <string_view>

namespace mmm::mond {

/// Takes all notices that wait in a file that does not block. True when one may be about that name.
bool take_notices_of(const Fd& notices, std::string_view file_name);

} // namespace mmm::mond
