// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/sandbox.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/guarded_path.h"

#include <fcntl.h>
#include <linux/mount.h>
#include <sched.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace mmm::copies {

// By their numbers: the C library has these calls only from version 2.36 on.
namespace {

bool set_mount(int directory, const char* path, unsigned flags, std::uint64_t attributes)
{
    mount_attr wish{
        .attr_set = attributes, .attr_clr = 0, .propagation = MS_PRIVATE, .userns_fd = 0};
    return ::syscall(SYS_mount_setattr, directory, path, flags, &wish, sizeof(wish)) == 0;
}

Fd mount_of(const Fd& directory)
{
    Fd mount(
        static_cast<int>(::syscall(
            SYS_open_tree,
            directory.get(),
            "",
            OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC | AT_EMPTY_PATH)));
    return mount.valid() && set_mount(mount.get(), "", AT_EMPTY_PATH, 0) ? std::move(mount) : Fd();
}

} // namespace

Result<OpenSandbox> OpenSandbox::open(const Sandbox& sandbox)
{
    OpenSandbox opened;
    opened.hidden_ = sandbox.hidden;
    opened.only_hides_ = sandbox.only_hides;
    for (const auto& [path, seen_at] : sandbox.writable) {
        const auto directory = open_guarded(path, O_PATH | O_DIRECTORY);
        auto mount = directory.valid() ? mount_of(directory) : Fd();
        if (!mount.valid()) {
            return system_error(cat("confine a program to \"", path, "\" by a mount namespace"));
        }
        opened.mounts_.emplace_back(std::move(mount), seen_at);
    }
    return opened;
}

int OpenSandbox::enter() const
{
    if (::unshare(CLONE_NEWNS) != 0 ||
        !set_mount(
            AT_FDCWD, "/", AT_RECURSIVE, only_hides_ ? MOUNT_ATTR_NOSUID : MOUNT_ATTR_RDONLY)) {
        return errno;
    }
    for (const auto& directory : hidden_) {
        if (::syscall(SYS_mount, "none", directory.c_str(), "tmpfs", MS_RDONLY, "mode=755") != 0 &&
            errno != ENOENT) {
            return errno;
        }
    }
    for (const auto& [mount, seen_at] : mounts_) {
        if (::syscall(
                SYS_move_mount,
                mount.get(),
                "",
                AT_FDCWD,
                seen_at.c_str(),
                MOVE_MOUNT_F_EMPTY_PATH) != 0) {
            return errno;
        }
    }
    return ::chdir("/") == 0 ? 0 : errno;
}

} // namespace mmm::copies
