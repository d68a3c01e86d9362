// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/child_program.h"

#include "lib/base/argument_pointers.h"
#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/process_handle.h"
#include "lib/base/text.h"

#include <fcntl.h>
#include <grp.h>
#include <poll.h>
#include <pwd.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <optional>
#include <utility>

namespace mmm::copies {

namespace {

constexpr std::size_t said_limit = 16384;
constexpr std::chrono::milliseconds look_interval{200};
constexpr std::chrono::milliseconds time_to_end{10000};
constexpr int options_fd = 3;

struct Identity {
    uid_t user = 0;
    gid_t group = 0;
};

Result<std::optional<Identity>> identity_of(const std::string& user)
{
    if (user.empty() || ::geteuid() != 0) {
        return std::optional<Identity>();
    }
    const auto* found = ::getpwnam(user.c_str());
    if (found == nullptr) {
        return Error{
            Errc::bad_on_this_host, cat("there is no account \"", user, "\" on this host")};
    }
    return std::optional(Identity{found->pw_uid, found->pw_gid});
}

/// What the child has to do before it is another program. Only system calls: other threads of ours
/// may have held a lock when it was made.
struct Preparation {
    const ChildCommand& command;
    std::optional<Identity> identity;
    const OpenSandbox* sandbox;
    pid_t parent;
    int errors;
    std::vector<char*> arguments;
    std::vector<char*> variables;

    /// Returns errno of what failed.
    [[nodiscard]] int become_program() const
    {
        ::setpgid(0, 0);
        allow_many_files();
        if (const int failed = sandbox == nullptr ? 0 : sandbox->enter(); failed != 0) {
            return failed;
        }
        if (identity && (::setgroups(0, nullptr) != 0 ||
                         ::setresgid(identity->group, identity->group, identity->group) != 0 ||
                         ::setresuid(identity->user, identity->user, identity->user) != 0)) {
            return errno;
        }
        // Behind the change of the user, which would take it back.
        ::prctl(PR_SET_PDEATHSIG, SIGKILL);
        if (::getppid() != parent) {
            return ESRCH;
        }
        sigset_t none;
        ::sigemptyset(&none);
        ::sigprocmask(SIG_SETMASK, &none, nullptr);
        ::signal(SIGPIPE, SIG_DFL);
        place_files();
        ::execve(arguments.front(), arguments.data(), variables.data());
        return errno;
    }

private:
    /// The copying tools keep the file of every table open, and Pacemaker has room for 1024.
    static void allow_many_files()
    {
        constexpr rlim_t many = 1U << 20U;
        rlimit limit{many, many};
        if (::setrlimit(RLIMIT_NOFILE, &limit) != 0 && ::getrlimit(RLIMIT_NOFILE, &limit) == 0) {
            limit.rlim_cur = limit.rlim_max;
            ::setrlimit(RLIMIT_NOFILE, &limit);
        }
    }

    void place_files() const
    {
        // Copies beyond the places that they go to, so that none is overwritten by another.
        const int null = ::open("/dev/null", O_RDWR | O_CLOEXEC);
        const std::array<int, 4> sources{
            command.input < 0 ? null : command.input,
            command.output < 0 ? null : command.output,
            errors,
            command.options < 0 ? null : command.options};
        std::array<int, 4> copies{};
        for (std::size_t i = 0; i < sources.size(); ++i) {
            copies.at(i) = ::fcntl(sources.at(i), F_DUPFD_CLOEXEC, options_fd + 1);
        }
        for (std::size_t i = 0; i < copies.size(); ++i) {
            ::dup2(copies.at(i), static_cast<int>(i));
        }
    }
};

std::vector<std::string> environment()
{
    std::vector<std::string> variables{"LC_ALL=C"};
    for (char** variable = environ; *variable != nullptr; ++variable) {
        const std::string_view text = *variable;
        if (!text.starts_with("LC_ALL=") && !text.starts_with("OCF_")) {
            variables.emplace_back(text);
        }
    }
    return variables;
}

} // namespace

std::string last_lines(std::string_view said)
{
    constexpr std::size_t shown = 3;
    const auto lines = split(said, "\n");
    const auto first = lines.size() > shown ? lines.size() - shown : 0;
    return join(std::vector(lines.begin() + static_cast<std::ptrdiff_t>(first), lines.end()), "; ");
}

std::string failure_text(const ChildCommand& command, const ChildProgram::End& end)
{
    return cat(
        "\"", command.argv.front(), "\" failed (", end.exit_status, "): ", last_lines(end.said));
}

Error was_stopped()
{
    return Error{Errc::refused, "the operation was stopped"};
}

ChildProgram::ChildProgram(pid_t pid, Fd process, Fd errors)
    : pid_(pid)
    , process_(std::move(process))
    , errors_(std::move(errors))
{
}

ChildProgram::ChildProgram(ChildProgram&& other) noexcept
    : pid_(std::exchange(other.pid_, -1))
    , process_(std::move(other.process_))
    , errors_(std::move(other.errors_))
    , said_(std::move(other.said_))
{
}

ChildProgram& ChildProgram::operator=(ChildProgram&& other) noexcept
{
    std::swap(pid_, other.pid_);
    std::swap(process_, other.process_);
    std::swap(errors_, other.errors_);
    std::swap(said_, other.said_);
    return *this;
}

ChildProgram::~ChildProgram()
{
    if (pid_ > 0) {
        ::kill(-pid_, SIGKILL);
        ::kill(pid_, SIGKILL); // before it had a group of its own
        static_cast<void>(reap());
    }
}

Result<ChildProgram> ChildProgram::start(const ChildCommand& command)
{
    const auto identity = identity_of(command.user);
    const auto sandbox = OpenSandbox::open(command.sandbox.value_or(Sandbox()));
    RETURN_IF_ERROR(identity);
    RETURN_IF_ERROR(sandbox);
    std::array<int, 2> errors{};
    std::array<int, 2> failure{};
    if (::pipe2(errors.data(), O_CLOEXEC) != 0) {
        return system_error("create a pipe");
    }
    Fd errors_read(errors[0]);
    const Fd errors_write(errors[1]);
    if (::pipe2(failure.data(), O_CLOEXEC) != 0) {
        return system_error("create a pipe");
    }
    const Fd failure_read(failure[0]);
    Fd failure_write(failure[1]);

    auto arguments = command.argv;
    auto variables = environment();
    const Preparation preparation{
        command,
        *identity,
        command.sandbox ? &*sandbox : nullptr,
        ::getpid(),
        errors_write.get(),
        argument_pointers(arguments),
        argument_pointers(variables)};
    const auto pid = ::fork();
    if (pid < 0) {
        return system_error(cat("start \"", command.argv.front(), "\""));
    }
    if (pid == 0) {
        const int failed = preparation.become_program();
        [[maybe_unused]] const auto told = ::write(failure_write.get(), &failed, sizeof(failed));
        ::_exit(127);
    }
    failure_write.reset();
    ::fcntl(errors_read.get(), F_SETFL, O_NONBLOCK); // its other end is open here, too
    ChildProgram child(pid, process_handle(pid), std::move(errors_read));
    int failed = 0;
    if (::read(failure_read.get(), &failed, sizeof(failed)) == sizeof(failed)) {
        return Error{
            Errc::missing_software,
            cat("could not execute \"", command.argv.front(), "\": ", errno_text(failed))};
    }
    return child;
}

void ChildProgram::read_errors()
{
    std::array<char, 8192> buffer{};
    for (;;) {
        const auto got = ::read(errors_.get(), buffer.data(), buffer.size());
        if (got <= 0) {
            return;
        }
        said_.append(buffer.data(), static_cast<std::size_t>(got));
        if (said_.size() > 2 * said_limit) {
            said_.erase(0, said_.size() - said_limit);
        }
    }
}

ChildProgram::End ChildProgram::reap()
{
    int status = 0;
    while (::waitpid(pid_, &status, 0) < 0 && errno == EINTR) {
    }
    pid_ = -1;
    read_errors();
    return {WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status), std::move(said_)};
}

bool ChildProgram::has_ended(std::chrono::milliseconds moment)
{
    const auto deadline = Deadline::after(moment);
    for (;;) {
        std::array<pollfd, 2> polled{
            pollfd{process_.get(), POLLIN, 0}, pollfd{errors_.get(), POLLIN, 0}};
        const auto left = static_cast<int>(deadline.remaining().count());
        const int found = ::poll(polled.data(), polled.size(), left);
        read_errors();
        if (polled[0].revents != 0) {
            return true;
        }
        if (found <= 0 && deadline.passed()) {
            return false;
        }
        if ((polled[1].revents & (POLLHUP | POLLERR)) != 0) { // nothing more is said
            return ends_by(process_, deadline);
        }
    }
}

Result<ChildProgram::End> ChildProgram::wait(const Stopped& stopped)
{
    while (!has_ended(look_interval)) {
        if (stopped && stopped()) {
            static_cast<void>(end(Deadline::after(time_to_end)));
            return was_stopped();
        }
    }
    return reap();
}

Result<ChildProgram::End> ChildProgram::end(Deadline deadline)
{
    ::kill(pid_, SIGTERM);
    while (!deadline.passed()) {
        if (has_ended(deadline.remaining())) {
            return reap();
        }
    }
    ::kill(-pid_, SIGKILL);
    auto ended = reap();
    return Error{
        Errc::timeout,
        cat("the program did not end in time, and was killed: ", last_lines(ended.said))};
}

Result<> run_to_end(const ChildCommand& command, const Stopped& stopped)
{
    auto child = ChildProgram::start(command);
    RETURN_IF_ERROR(child);
    const auto ended = child->wait(stopped);
    RETURN_IF_ERROR(ended);
    if (ended->exit_status != 0) {
        return Error{Errc::tool_failed, failure_text(command, *ended)};
    }
    return {};
}

} // namespace mmm::copies
