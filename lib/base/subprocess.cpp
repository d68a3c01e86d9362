// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/subprocess.h"

#include "lib/base/argument_pointers.h"
#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"
#include "lib/base/program_start.h"

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <string_view>
#include <utility>

namespace mmm {

namespace {

constexpr std::size_t output_limit = 16U << 20U;

struct Pipe {
    Fd read_end;
    Fd write_end;
};

Result<Pipe> make_pipe()
{
    std::array<int, 2> ends{};
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
        return system_error("create a pipe");
    }
    return Pipe{Fd(ends[0]), Fd(ends[1])};
}

/// A file without a name: no program that reads slowly can hold us up, as with a pipe. Only we can
/// write it, since clients of databases read no options out of a file that others can change. A
/// child that changes its user can still open /dev/stdin; other users cannot reach the file.
Result<Fd> make_input(std::string_view text)
{
    constexpr mode_t writable_by_owner = 0644;
    Fd file(::memfd_create("input", MFD_CLOEXEC));
    while (file.valid() && !text.empty()) {
        const ssize_t written = ::write(file.get(), text.data(), text.size());
        if (written < 0) {
            return system_error("prepare the standard input of a program");
        }
        text.remove_prefix(static_cast<std::size_t>(written));
    }
    if (!file.valid() || ::fchmod(file.get(), writable_by_owner) != 0 ||
        ::lseek(file.get(), 0, SEEK_SET) != 0) {
        return system_error("prepare the standard input of a program");
    }
    return file;
}

/// The environment of the children: ours with the C locale, so that output can be parsed, and
/// without what Pacemaker tells an agent of its action: attrd_updater takes the node of its
/// question from there, also when it is asked for all of them.
std::vector<std::string> child_environment()
{
    constexpr std::array<std::string_view, 2> dropped{"LC_ALL=", "OCF_RESKEY_CRM_meta_"};
    std::vector<std::string> variables{"LC_ALL=C"};
    for (char** variable = environ; *variable != nullptr; ++variable) {
        const std::string_view text(*variable);
        if (std::ranges::none_of(dropped, [&](auto name) { return text.starts_with(name); })) {
            variables.emplace_back(text);
        }
    }
    return variables;
}

/// What a program starts with.
struct Start {
    std::vector<std::string> environment;
    std::array<int, 3> files; ///< standard input, output and error output
    short flags;              ///< of posix_spawnattr_setflags()
    std::string user = {};    ///< empty: that of the caller
};

/// posix_spawn() is quicker than a fork, but cannot change the user.
Result<pid_t> spawn(const std::vector<std::string>& argv, const Start& start)
{
    if (!start.user.empty() && ::geteuid() == 0) {
        return start_program(
            {argv, start.environment, {start.files.begin(), start.files.end()}, start.user});
    }
    posix_spawn_file_actions_t actions{};
    posix_spawn_file_actions_init(&actions);
    for (std::size_t i = 0; i < start.files.size(); ++i) {
        posix_spawn_file_actions_adddup2(&actions, start.files.at(i), static_cast<int>(i));
    }
    posix_spawnattr_t attributes{};
    posix_spawnattr_init(&attributes);
    posix_spawnattr_setflags(&attributes, start.flags);

    auto arguments = argv;
    auto variables = start.environment;
    pid_t pid = -1;
    const int failed = ::posix_spawn(
        &pid,
        argv.front().c_str(),
        &actions,
        &attributes,
        argument_pointers(arguments).data(),
        argument_pointers(variables).data());
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&actions);
    return failed == 0 ? Result(pid) : not_executed(argv.front(), failed);
}

/// Appends what can be read now; false at end of file.
bool drain(const Fd& from, std::string& into)
{
    std::array<char, 65536> buffer{};
    const ssize_t got = ::read(from.get(), buffer.data(), buffer.size());
    if (got < 0) {
        return errno == EINTR || errno == EAGAIN;
    }
    const std::size_t room = output_limit - std::min(output_limit, into.size());
    into.append(buffer.data(), std::min(room, static_cast<std::size_t>(got)));
    return got > 0;
}

/// Reads both pipes to their end; false when the deadline came first.
bool read_outputs(Pipe& output, Pipe& errors, ProgramOutput& into, Deadline deadline)
{
    std::array<pollfd, 2> polled{
        pollfd{output.read_end.get(), POLLIN, 0}, pollfd{errors.read_end.get(), POLLIN, 0}};
    std::array<std::string*, 2> targets{&into.standard_output, &into.standard_error};
    std::array<Fd*, 2> sources{&output.read_end, &errors.read_end};
    while (polled[0].fd >= 0 || polled[1].fd >= 0) {
        if (deadline.passed()) {
            return false;
        }
        ::poll(polled.data(), polled.size(), static_cast<int>(deadline.remaining().count()) + 1);
        for (std::size_t i = 0; i < polled.size(); ++i) {
            if (polled.at(i).fd >= 0 && polled.at(i).revents != 0 &&
                !drain(*sources.at(i), *targets.at(i))) {
                polled.at(i).fd = -1;
            }
        }
    }
    return true;
}

int wait_for_exit(pid_t pid)
{
    int status = 0;
    while (::waitpid(pid, &status, 0) < 0 && errno == EINTR) {
    }
    return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
}

/// True when the process ended before the deadline (it may have closed its outputs long before).
bool ends_before(pid_t pid, Deadline deadline)
{
    const Fd handle(static_cast<int>(::syscall(SYS_pidfd_open, pid, 0)));
    if (!handle.valid()) {
        return true; // a kernel without pidfd: waitpid will tell
    }
    pollfd polled{handle.get(), POLLIN, 0};
    while (!deadline.passed()) {
        if (::poll(&polled, 1, static_cast<int>(deadline.remaining().count()) + 1) > 0) {
            return true;
        }
    }
    return false;
}

Result<ProgramOutput> run_to_end(
    const std::vector<std::string>& argv,
    Deadline deadline,
    std::string_view input,
    const std::string& user,
    bool may_spin = false)
{
    const auto to_read = input.empty() ? Result<Fd>(Fd(::open("/dev/null", O_RDONLY | O_CLOEXEC)))
                                       : make_input(input);
    RETURN_IF_ERROR(to_read);
    auto output = make_pipe();
    auto errors = make_pipe();
    RETURN_IF_ERROR(output);
    RETURN_IF_ERROR(errors);
    // An own process group, so that the deadline ends the program's children as well.
    const auto pid = spawn(
        argv,
        {child_environment(),
         {to_read->get(), output->write_end.get(), errors->write_end.get()},
         POSIX_SPAWN_SETPGROUP,
         user});
    RETURN_IF_ERROR(pid);
    if (may_spin) {
        const auto seconds = static_cast<rlim_t>(deadline.remaining().count() / 1000 + 2);
        const rlimit most{seconds, seconds};
        ::prlimit(*pid, RLIMIT_CPU, &most, nullptr);
    }
    output->write_end.reset();
    errors->write_end.reset();

    ProgramOutput result;
    const bool in_time =
        read_outputs(*output, *errors, result, deadline) && ends_before(*pid, deadline);
    if (!in_time) {
        ::kill(-*pid, SIGKILL);
    }
    result.exit_status = wait_for_exit(*pid);
    if (!in_time) {
        return Error{Errc::timeout, cat("\"", argv.front(), "\" did not finish in time")};
    }
    return result;
}

} // namespace

Result<ProgramOutput>
run_program(const std::vector<std::string>& argv, Deadline deadline, std::string_view input)
{
    return run_to_end(argv, deadline, input, {});
}

Result<ProgramOutput>
run_program_as(const std::string& user, const std::vector<std::string>& argv, Deadline deadline)
{
    return run_to_end(argv, deadline, {}, user);
}

Result<ProgramOutput>
run_tool_that_may_spin(const std::vector<std::string>& argv, Deadline deadline)
{
    return run_to_end(argv, deadline, {}, {}, true);
}

Result<pid_t> start_detached(
    const std::vector<std::string>& argv,
    std::vector<std::string> environment,
    int output,
    const std::string& user)
{
    const Fd nothing(::open("/dev/null", O_RDWR | O_CLOEXEC));
    if (!nothing.valid()) {
        return system_error("open /dev/null");
    }
    const int kept = output < 0 ? nothing.get() : output;
    return spawn(
        argv, {std::move(environment), {nothing.get(), kept, kept}, POSIX_SPAWN_SETSID, user});
}

} // namespace mmm
