// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/disk_space.h"

#include <filesystem>

namespace mmm::copies {

std::uint64_t free_bytes(const std::string& directory)
{
    std::error_code failed;
    for (auto path = std::filesystem::absolute(directory, failed);; path = path.parent_path()) {
        const auto space = std::filesystem::space(path, failed);
        if (failed != std::errc::no_such_file_or_directory || !path.has_relative_path()) {
            return failed ? 0 : space.available;
        }
    }
}

std::uint64_t bytes_in_directory(const std::string& directory)
{
    std::uint64_t bytes = 0;
    std::error_code failed;
    std::filesystem::recursive_directory_iterator each(
        directory, std::filesystem::directory_options::skip_permission_denied, failed);
    while (!failed && each != std::filesystem::recursive_directory_iterator()) {
        std::error_code gone; // a server at work removes files
        if (each->is_regular_file(gone) && !gone) {
            const auto size = each->file_size(gone);
            bytes += gone ? 0 : size;
        }
        each.increment(failed);
    }
    return bytes;
}

} // namespace mmm::copies
