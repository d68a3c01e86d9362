// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads small files as text, above all those of /proc, which report no size.
#pragma once

#include <string>

namespace mmm {

/// Empty when the file cannot be read.
std::string read_whole_file(const std::string& path);

} // namespace mmm
