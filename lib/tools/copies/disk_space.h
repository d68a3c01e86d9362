// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a disk has room for, and what is on it.
#pragma once

#include <cstdint>
#include <string>

namespace mmm::copies {

/// Bytes free for files in the directory, for those who are not root. It need not be there yet.
std::uint64_t free_bytes(const std::string& directory);

/// All bytes of the files in it.
std::uint64_t bytes_in_directory(const std::string& directory);

} // namespace mmm::copies
