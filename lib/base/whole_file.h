// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads small files as text, above all those of /proc, which report no size.
#pragma once

#include <string>

namespace mmm {

/// Empty when the file cannot be opened, or belongs to a process that has ended. A read error of a
/// disk throws std::ios_base::failure, so that nobody takes the file for an empty one.
std::string read_whole_file(const std::string& path);

} // namespace mmm
