// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/program_start.h"

#include "lib/base/argument_pointers.h"
#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"

#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <optional>

namespace mmm {

namespace {

struct Identity {
    uid_t user = 0;
    gid_t group = 0;
    std::vector<gid_t> groups;
};

Result<std::optional<Identity>> identity_of(const std::string& user)
{
    if (user.empty() || ::geteuid() != 0) {
        return std::optional<Identity>();
    }
    const auto* account = ::getpwnam(user.c_str());
    if (account == nullptr) {
        return Error{
            Errc::bad_on_this_host, cat("there is no account \"", user, "\" on this host")};
    }
    Identity identity{account->pw_uid, account->pw_gid, std::vector<gid_t>(1)};
    int count = 1;
    while (::getgrouplist(user.c_str(), identity.group, identity.groups.data(), &count) < 0) {
        identity.groups.resize(static_cast<std::size_t>(count));
    }
    identity.groups.resize(static_cast<std::size_t>(count));
    return std::optional(identity);
}

bool take_identity(const Identity& identity)
{
    const auto& [user, group, groups] = identity;
    return ::setsid() >= 0 && ::chdir("/") == 0 && ::setgroups(groups.size(), groups.data()) == 0 &&
           ::setresgid(group, group, group) == 0 && ::setresuid(user, user, user) == 0;
}

/// By copies beyond the places that they go to, so that none is overwritten by another.
bool place_files(std::vector<int>& files)
{
    const int null = ::open("/dev/null", O_RDWR | O_CLOEXEC);
    for (int& file : files) {
        file = ::fcntl(file < 0 ? null : file, F_DUPFD_CLOEXEC, static_cast<int>(files.size()));
    }
    for (std::size_t place = 0; place < files.size(); ++place) {
        if (::dup2(files[place], static_cast<int>(place)) < 0) {
            return false;
        }
    }
    return true;
}

/// Only system calls: another thread may have held a lock at the fork. Returns errno, or 0.
int prepare_child(ProgramStart& start, const std::optional<Identity>& identity, pid_t caller)
{
    if (const int failed = start.prepare ? start.prepare() : 0; failed != 0) {
        return failed;
    }
    if (identity ? !take_identity(*identity) : ::setpgid(0, 0) != 0) {
        return errno;
    }
    // After the change of the user, which would undo it.
    if (start.ends_with_caller &&
        (::prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || ::getppid() != caller)) {
        return ESRCH;
    }
    sigset_t none;
    ::sigemptyset(&none);
    ::sigprocmask(SIG_SETMASK, &none, nullptr);
    ::signal(SIGPIPE, SIG_DFL);
    return place_files(start.files) ? 0 : errno;
}

} // namespace

Error not_executed(const std::string& program, int number)
{
    return Error{
        Errc::missing_software, cat("could not execute \"", program, "\": ", errno_text(number))};
}

Result<pid_t> start_program(ProgramStart start)
{
    const auto identity = identity_of(start.user);
    RETURN_IF_ERROR(identity);
    const auto arguments = argument_pointers(start.argv);
    const auto variables = argument_pointers(start.environment);
    std::array<int, 2> ends{};
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
        return system_error("create a pipe");
    }
    const Fd failure_read(ends[0]);
    Fd failure_write(ends[1]);
    const pid_t caller = ::getpid();
    const pid_t pid = ::fork();
    if (pid < 0) {
        return system_error(cat("start \"", start.argv.front(), "\""));
    }
    int failed = 0;
    if (pid == 0) {
        failed = prepare_child(start, *identity, caller);
        if (failed == 0) {
            ::execve(arguments.front(), arguments.data(), variables.data());
            failed = errno;
        }
        [[maybe_unused]] const auto told = ::write(failure_write.get(), &failed, sizeof failed);
        ::_exit(127);
    }
    failure_write.reset();
    while (::read(failure_read.get(), &failed, sizeof failed) < 0 && errno == EINTR) {
    }
    if (failed != 0) {
        ::waitpid(pid, nullptr, 0);
        return not_executed(start.argv.front(), failed);
    }
    return pid;
}

} // namespace mmm
