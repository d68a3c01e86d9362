// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Functions of the C library that the agent calls, defined in the program itself: a program's own
// ones come first, also for the C++ library. Outside of a history they are the system's.
#include "tests/simulation/open_files.h"
#include "tests/simulation/world.h"

#include <poll.h>
#include <pwd.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <ctime>
#include <string_view>

namespace {

using simulation::is_simulating;
using simulation::millisecond;
using simulation::second;
using simulation::Time;
using simulation::world;

/// A host has been up for a while then, and its clock shows no zero.
constexpr Time uptime_before = 100 * second;

constexpr uid_t database_account = 27;

bool asks_here()
{
    return is_simulating() && world().scheduler.current() != nullptr;
}

} // namespace

extern "C" {

int clock_gettime(clockid_t clock, timespec* time) noexcept
{
    if (!asks_here()) {
        return static_cast<int>(::syscall(SYS_clock_gettime, clock, time));
    }
    const auto* host = world().scheduler.current()->host;
    auto now = world().scheduler.now() + uptime_before;
    if (clock == CLOCK_REALTIME) {
        now += simulation::calendar_at_start - uptime_before +
               (host != nullptr ? host->clock_ahead : 0);
    } else if (clock == CLOCK_BOOTTIME && host != nullptr) {
        now -= host->booted_at;
    }
    time->tv_sec = now / second;
    time->tv_nsec = now % second * 1000;
    return 0;
}

/// Nobody in the simulation waits for real files: only time passes.
int poll(pollfd* files, nfds_t count, int timeout)
{
    if (!asks_here()) {
        return static_cast<int>(::syscall(SYS_poll, files, count, timeout));
    }
    world().scheduler.wait(timeout * millisecond);
    return 0;
}

int close(int file)
{
    if (simulation::close_simulated(file)) {
        return 0;
    }
    return static_cast<int>(::syscall(SYS_close, file));
}

int unlink(const char* path) noexcept
{
    if (!asks_here()) {
        return static_cast<int>(::syscall(SYS_unlink, path));
    }
    const bool has_existed = world().here().files.erase(path) > 0;
    world().earlier_values.note(world().here().name, path, {});
    return has_existed ? 0 : -1;
}

/// What check_settings() looks at is in order; the configuration's file changes with it.
int stat(const char* path, struct stat* status) noexcept
{
    if (!asks_here()) {
        return static_cast<int>(::syscall(SYS_stat, path, status));
    }
    *status = {};
    const std::string_view name = path;
    if (name.ends_with("/cib.xml")) {
        status->st_ino = world().attributes.configuration();
    }
    status->st_uid = database_account;
    status->st_mode = (name == "/var/lib/mysql" ? S_IFDIR : S_IFREG) | S_IRWXU;
    return 0;
}

/// Never used, as the cluster tells an action where it runs; but asked for each time.
int gethostname(char* name, std::size_t size) noexcept
{
    if (size > 0) {
        *name = '\0';
    }
    return 0;
}

/// Asked for with each action: a call of the real system takes longer than all else there.
pid_t getppid() noexcept
{
    return 1;
}

int access(const char* path, int mode) noexcept
{
    return asks_here() ? 0 : static_cast<int>(::syscall(SYS_access, path, mode));
}

passwd* getpwnam(const char* /*name*/)
{
    static passwd account{};
    account.pw_uid = database_account;
    account.pw_gid = database_account;
    return &account;
}

} // extern "C"
