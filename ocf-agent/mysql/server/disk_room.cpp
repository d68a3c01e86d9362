// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/server/disk_room.h"

#include "lib/model/host/disk_usage.h"

#include <sys/statvfs.h>

#include <cstdint>

namespace mmm::mysql {

bool has_room(const std::string& directory)
{
    struct statvfs disk{};

    return ::statvfs(directory.c_str(), &disk) != 0 ||
           std::uint64_t{disk.f_bavail} * disk.f_frsize >= model::least_disk_space;
}

} // namespace mmm::mysql
