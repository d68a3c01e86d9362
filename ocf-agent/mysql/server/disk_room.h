// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether the server has disk space for its files.
#pragma once

#include <string>

namespace mmm::mysql {

/// False if the directory's file system has less than 1 MiB left for users other than root. Servers
/// do not fail then but wait for space, MariaDB for a minute at a time. True if the free space is
/// unknown.
bool has_room(const std::string& directory);

} // namespace mmm::mysql
