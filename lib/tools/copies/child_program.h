// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A program that works for minutes or hours, and never outlives the one that has started it.
#pragma once

#include "lib/base/fd.h"
#include "lib/base/result.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/copies/sandbox.h"

#include <sys/types.h>

#include <optional>
#include <string>
#include <vector>

namespace mmm::copies {

struct ChildCommand {
    std::vector<std::string> argv; ///< argv[0] is an absolute path; there is no shell
    int input = -1;                ///< a file of ours, or /dev/null
    int output = -1;               ///< a file of ours, or /dev/null
    int options = -1;              ///< a file that the child sees as child_options
    std::string user = {};         ///< the system account it runs as; empty: ours
    std::optional<Sandbox> sandbox = std::nullopt;
};

/// What the child opens to read the file `options`.
constexpr std::string_view child_options = "/dev/fd/3";

class ChildProgram {
public:
    struct End {
        int exit_status = 0; ///< 128 + signal when a signal ended it
        std::string said;    ///< the end of what it wrote to its standard error
    };

    /// Errors: missing_software when it cannot be executed, bad_on_this_host for an unknown user.
    static Result<ChildProgram> start(const ChildCommand& command);

    ChildProgram(ChildProgram&& other) noexcept;
    ChildProgram& operator=(ChildProgram&& other) noexcept;
    ChildProgram(const ChildProgram&) = delete;
    ChildProgram& operator=(const ChildProgram&) = delete;
    ~ChildProgram(); ///< kills it when it still runs

    /// Returns when it has ended; ends it when `stopped` says so, which is an error.
    Result<End> wait(const Stopped& stopped);

    /// Whether it has ended within a moment. What it says is read meanwhile: it never waits for us.
    [[nodiscard]] bool has_ended(std::chrono::milliseconds moment);

    /// SIGTERM now, SIGKILL when it has neither ended nor worked for so long.
    Result<End> end(std::chrono::milliseconds patience);

private:
    ChildProgram(pid_t pid, Fd process, Fd errors);
    void read_errors();
    End reap();

    pid_t pid_ = -1;
    Fd process_;
    Fd errors_;
    std::string said_;
};

/// Runs a program to its end. Errors: those of the above, and tool_failed with the end of what it
/// said when it failed.
Result<> run_to_end(const ChildCommand& command, const Stopped& stopped);

/// The last lines of what a program has said, as one.
std::string last_lines(std::string_view said);

/// Which program has failed, and what it said.
std::string failure_text(const ChildCommand& command, const ChildProgram::End& end);

/// The error of whoever was stopped.
Error was_stopped();

} // namespace mmm::copies
