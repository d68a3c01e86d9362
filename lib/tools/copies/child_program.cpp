// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/child_program.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/process_handle.h"
#include "lib/base/program_start.h"
#include "lib/base/text.h"
#include "lib/tools/copies/process_watch.h"

#include <fcntl.h>
#include <poll.h>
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

/// The copying tools keep the file of every table open, and Pacemaker has room for 1024.
void allow_many_files()
{
    constexpr rlim_t many = 1U << 20U;
    rlimit limit{many, many};
    if (::setrlimit(RLIMIT_NOFILE, &limit) != 0 && ::getrlimit(RLIMIT_NOFILE, &limit) == 0) {
        limit.rlim_cur = limit.rlim_max;
        ::setrlimit(RLIMIT_NOFILE, &limit);
    }
}

/// When memory runs out, the kernel kills the largest process, which is the host's own server.
void die_before_the_server()
{
    constexpr std::string_view first = "1000";
    const Fd score(::open("/proc/self/oom_score_adj", O_WRONLY | O_CLOEXEC));
    [[maybe_unused]] const auto written = ::write(score.get(), first.data(), first.size());
}

/// Root's TMPDIR may be closed to another user.
std::vector<std::string> environment(bool is_for_other_user)
{
    std::vector<std::string> variables{"LC_ALL=C"};
    for (char** variable = environ; *variable != nullptr; ++variable) {
        const std::string_view text = *variable;
        if (!text.starts_with("LC_ALL=") && !text.starts_with("OCF_") &&
            !(is_for_other_user && text.starts_with("TMPDIR="))) {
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
        static_cast<void>(reap());
    }
}

Result<ChildProgram> ChildProgram::start(const ChildCommand& command)
{
    const auto sandbox = OpenSandbox::open(command.sandbox.value_or(Sandbox()));
    RETURN_IF_ERROR(sandbox);
    std::array<int, 2> errors{};
    if (::pipe2(errors.data(), O_CLOEXEC) != 0) {
        return system_error("create a pipe");
    }
    Fd errors_read(errors[0]);
    const Fd errors_write(errors[1]);
    const auto prepare = [&] {
        allow_many_files();
        die_before_the_server();
        return command.sandbox ? sandbox->enter() : 0;
    };
    const auto pid = start_program(
        {.argv = command.argv,
         .environment = environment(!command.user.empty()),
         .files = {command.input, command.output, errors_write.get(), command.options},
         .user = command.user,
         .ends_with_caller = true,
         .prepare = prepare});
    RETURN_IF_ERROR(pid);
    ::fcntl(errors_read.get(), F_SETFL, O_NONBLOCK); // its other end is open here, too
    return ChildProgram(*pid, process_handle(*pid), std::move(errors_read));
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
            ::kill(pid_, SIGTERM);
            if (!has_ended(time_to_end)) {
                ::kill(-pid_, SIGKILL);
            }
            static_cast<void>(reap());
            return was_stopped();
        }
    }
    return reap();
}

Result<ChildProgram::End> ChildProgram::end(std::chrono::milliseconds patience)
{
    ::kill(pid_, SIGTERM);
    for (WorkDeadline deadline(patience); !deadline.passed(); deadline.look_at(pid_)) {
        if (has_ended(look_interval)) {
            return reap();
        }
    }
    ::kill(-pid_, SIGKILL);
    auto ended = reap();
    return Error{
        Errc::timeout,
        cat("the program hung while it shut down, and was killed: ", last_lines(ended.said))};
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
