// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/copies/compression.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/copies/child_program.h"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <vector>

namespace mmm::copies {

namespace {

std::string program_of(const std::string& compression)
{
    return cat("/usr/bin/", compression);
}

std::vector<std::string> compressor(const std::string& compression)
{
    return compression == "zstd"
               ? std::vector<std::string>{program_of(compression), "-q", "-T0", "-c"}
               : std::vector<std::string>{program_of(compression), "-c", "-1"};
}

/// The program has the other end of the pipe. Its failure explains that of the work, which only
/// sees a closed pipe.
Result<>
run_beside(ChildCommand command, bool program_writes, const Stopped& stopped, const FileWork& work)
{
    std::array<int, 2> ends{};
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
        return system_error("create a pipe");
    }
    Fd ours(program_writes ? ends[0] : ends[1]);
    Fd theirs(program_writes ? ends[1] : ends[0]);
    (program_writes ? command.output : command.input) = theirs.get();
    auto program = ChildProgram::start(command);
    if (!program) {
        return std::move(program).error();
    }
    theirs.reset();
    auto done = work(ours.get());
    ours.reset();
    const auto ended = program->wait(stopped);
    if (!ended) {
        return done ? Result<>(ended.error()) : done;
    }
    // One that writes may find that nobody reads to the end.
    if (ended->exit_status != 0 && (!program_writes || done)) {
        return Error{
            Errc::tool_failed,
            cat("\"", command.argv.front(), "\" failed: ", ended->said.substr(0, 500))};
    }
    return done;
}

} // namespace

std::string best_compression()
{
    return ::access(program_of("zstd").c_str(), X_OK) == 0 ? "zstd" : "gzip";
}

Result<> write_compressed(
    const std::string& compression, int output, const Stopped& stopped, const FileWork& work)
{
    return compression.empty()
               ? work(output)
               : run_beside(
                     {.argv = compressor(compression), .output = output}, false, stopped, work);
}

Result<> read_compressed(
    const std::string& compression, int input, const Stopped& stopped, const FileWork& work)
{
    return compression.empty()
               ? work(input)
               : run_beside(
                     {.argv = {program_of(compression), "-d", "-c"}, .input = input},
                     true,
                     stopped,
                     work);
}

} // namespace mmm::copies
