// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/piped_program.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <vector>

namespace mmm::copies {

namespace {

/// A failure of either makes the other one fail, too, which sees only a closed pipe: both are told.
Result<>
run_beside(ChildCommand command, bool program_writes, const Stopped& stopped, const FileWork& work)
{
    constexpr int nobody_reads = 128 + SIGPIPE;
    auto pipe = make_pipe();
    RETURN_IF_ERROR(pipe);
    auto& ours = program_writes ? pipe->out : pipe->in;
    auto& theirs = program_writes ? pipe->in : pipe->out;
    (program_writes ? command.output : command.input) = theirs.get();
    auto program = ChildProgram::start(command);
    RETURN_IF_ERROR(program);
    theirs.reset();
    auto done = work(ours.get());
    if (done && program_writes) { // tar, for one, does not read to the end
        done = read_to_end(ours.get(), stopped, [](std::string_view) { return Result<>(); });
    }
    ours.reset();
    const auto ended = program->wait(stopped);
    if (!ended) {
        RETURN_IF_ERROR(done);
        return ended.error();
    }
    if (ended->exit_status == 0 || (ended->exit_status == nobody_reads && !done)) {
        return done;
    }
    return Error{
        Errc::tool_failed,
        cat(failure_text(command, *ended), done ? "" : cat("; ", done.error().message))};
}

} // namespace

Result<Pipe> make_pipe()
{
    constexpr int room = 1 << 20; // the tools read and write so much at a time
    std::array<int, 2> ends{};
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
        return system_error("create a pipe");
    }
    ::fcntl(ends[1], F_SETPIPE_SZ, room); // without it a copy is only slower
    return Pipe{Fd(ends[0]), Fd(ends[1])};
}

Result<> write_through(ChildCommand command, const Stopped& stopped, const FileWork& work)
{
    return command.argv.empty() ? work(command.output)
                                : run_beside(std::move(command), false, stopped, work);
}

Result<> read_through(ChildCommand command, const Stopped& stopped, const FileWork& work)
{
    return command.argv.empty() ? work(command.input)
                                : run_beside(std::move(command), true, stopped, work);
}

Result<>
read_to_end(int file, const Stopped& stopped, const std::function<Result<>(std::string_view)>& take)
{
    constexpr int look_ms = 200;
    std::vector<char> buffer(256U << 10U);
    while (!stopped || !stopped()) {
        pollfd polled{file, POLLIN, 0};
        if (::poll(&polled, 1, look_ms) <= 0) {
            continue;
        }
        const auto got = ::read(file, buffer.data(), buffer.size());
        if (got == 0 || (got < 0 && errno != EINTR)) {
            return got == 0 ? Result<>() : system_error("read");
        }
        auto taken = got < 0 ? Result<>() : take({buffer.data(), static_cast<std::size_t>(got)});
        RETURN_IF_ERROR(taken);
    }
    return was_stopped();
}

} // namespace mmm::copies
