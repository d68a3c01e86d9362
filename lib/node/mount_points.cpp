// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/mount_points.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/node/half_exchange.h"

#include <mntent.h>

#include <cstdio>
#include <vector>

namespace mmm::copies {

namespace {

std::vector<std::string> mount_points_of(const std::string& directory, const char* table)
{
    std::vector<std::string> points;
    for (const auto& entry : mount_points_in(table)) {
        const auto point = cat("/", trim(entry, "/"));
        if (point == "/" || cat(directory, "/").starts_with(cat(point, "/")) ||
            point.starts_with(cat(directory, "/"))) {
            points.push_back(point);
        }
    }
    return points;
}

} // namespace

std::set<std::string> mount_points_in(const char* table)
{
    std::set<std::string> points;
    if (FILE* file = ::setmntent(table, "re")) {
        while (const auto* entry = ::getmntent(file)) {
            points.insert(entry->mnt_dir);
        }
        ::endmntent(file);
    }
    return points;
}

std::string place_of_data(const std::string& datadir)
{
    const auto directory = resolve_datadir(datadir);
    return cat(directory, " on ", join(mount_points_of(directory, "/proc/self/mounts"), ", "));
}

std::string missing_mount(const std::string& datadir)
{
    const auto mounted = mount_points_in("/proc/self/mounts");
    for (const auto& point : mount_points_of(resolve_datadir(datadir), "/etc/fstab")) {
        if (!mounted.contains(point)) {
            return point;
        }
    }
    return {};
}

} // namespace mmm::copies
