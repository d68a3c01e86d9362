// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/whole_file.h"

#include <fstream>
#include <iterator>

namespace mmm {

std::string read_whole_file(const std::string& path)
{
    std::ifstream file(path);
    try {
        return {std::istreambuf_iterator<char>(file), {}};
    } catch (const std::ios_base::failure&) {
        if (path.starts_with("/proc/")) {
            return {}; // the process has ended since its file was opened
        }
        throw;
    }
}

} // namespace mmm
