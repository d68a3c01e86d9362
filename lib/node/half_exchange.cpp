// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/half_exchange.h"

#include "lib/base/cat.h"

#include <filesystem>

namespace mmm::copies {

namespace {

namespace fs = std::filesystem;

/// As many links in a row as the kernel follows.
constexpr int longest_chain = 40;

} // namespace

std::string resolve_datadir(const std::string& datadir)
{
    std::error_code failed;
    fs::path path = fs::path(datadir).lexically_normal();
    for (int i = 0; i < longest_chain; ++i) {
        if (!path.has_filename()) {
            path = path.parent_path(); // "/var/lib/mysql/"
        }
        path = fs::weakly_canonical(path.parent_path(), failed) / path.filename();
        const auto target = fs::read_symlink(path, failed);
        if (failed) {
            break;
        }
        path = (path.parent_path() / target).lexically_normal();
    }
    return path.string();
}

std::string entering(const std::string& frame)
{
    return cat(frame, ".entering");
}

std::string stem_beside(const std::string& datadir)
{
    const fs::path path(datadir);
    return cat(path.parent_path().string(), "/.mmm-", path.filename().string(), "-");
}

std::string stem_inside(const std::string& datadir)
{
    return cat(datadir, "/.mmm-");
}

std::string frame_at(const std::string& stem)
{
    return cat(stem, "new");
}

bool is_half_exchanged(const std::string& datadir)
{
    const auto resolved = resolve_datadir(datadir);
    for (const auto& stem : {stem_beside(resolved), stem_inside(resolved)}) {
        const auto frame = frame_at(stem);
        std::error_code failed;
        if (fs::exists(entering(frame), failed)) {
            return true;
        }
    }
    return false;
}

} // namespace mmm::copies
