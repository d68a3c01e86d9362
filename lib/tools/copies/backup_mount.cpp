// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/backup_mount.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/log.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/mount_points.h"

#include <sys/stat.h>

#include <filesystem>
#include <set>

namespace mmm::copies {
namespace {

std::string resolved_path(const std::string& path)
{
    std::error_code ignored;
    const auto resolved =
        std::filesystem::weakly_canonical(std::filesystem::absolute(path, ignored), ignored)
            .string();
    return resolved.size() > 1 && resolved.ends_with('/') ? resolved.substr(0, resolved.size() - 1)
                                                          : resolved;
}

/// Not true of a bind mount with which systemd confines a service.
bool begins_other_device(const std::filesystem::path& path)
{
    struct stat own{};

    struct stat parent{};

    return ::stat(path.c_str(), &own) == 0 && ::stat(path.parent_path().c_str(), &parent) == 0 &&
           own.st_dev != parent.st_dev;
}

} // namespace

Result<> check_backup_mount(const std::string& directory)
{
    const std::filesystem::path resolved = resolved_path(directory); // also starts an automounter
    const auto mounted = mount_points_in("/proc/self/mounts");
    std::set<std::string> configured;
    for (const auto& point : mount_points_in("/etc/fstab")) {
        // Only a mount point near the directory is resolved: another may hang.
        const auto plain = cat("/", trim(point, "/"));
        configured.insert(
            cat(directory, "/").starts_with(cat(plain, "/")) ? resolved_path(plain) : plain);
    }
    auto remembered = read_state_file(model::stored_path("backup-mounts"));
    const auto key = encode_field(resolved.string());
    const auto former = decode_field(value_of(remembered, key));

    std::string present;
    for (auto path = resolved; path.has_relative_path(); path = path.parent_path()) {
        if (mounted.contains(path.string())) {
            present = present.empty() && begins_other_device(path) ? path.string() : present;
        } else if (configured.contains(path.string())) {
            return Error{
                Errc::bad_on_this_host,
                cat(path.string(),
                    " is in /etc/fstab, but is not mounted, so backups in ",
                    directory,
                    " would fill this host's own disk. Next: mount ",
                    path.string())};
        } else if (path == former) {
            return Error{
                Errc::bad_on_this_host,
                cat(former,
                    " was mounted at earlier backups, and is not mounted now. Next: mount it; if ",
                    directory,
                    " shall be on this host's own disk, remove ",
                    model::stored_path("backup-mounts"))};
        }
    }
    if (present != former) {
        remembered[key] = encode_field(present);
        log::failure(
            write_state_file(model::stored_path("backup-mounts"), remembered, Lasting::durable));
    }
    return {};
}

} // namespace mmm::copies
