// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Runs a program by argument list, never through a shell, and never without a deadline.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"

#include <sys/types.h>

#include <string>
#include <string_view>
#include <vector>

namespace mmm {

/// The result of running a program. If a signal ended it, exit_status is 128 + signal.
struct ProgramOutput {
    int exit_status = 0;
    std::string standard_output;
    std::string standard_error;
};

/// Runs argv[0] (an absolute path) and waits for it to end. The program gets LC_ALL=C, no
/// OCF_RESKEY_CRM_meta_* variables, and `input` as standard input.
/// At the deadline it is killed with its whole process group and the error is Errc::timeout.
/// Each output is kept up to 16 MiB; the rest is read and dropped.
/// Errors: missing_software when it cannot be executed; a non-zero exit status is not an error.
Result<ProgramOutput>
run_program(const std::vector<std::string>& argv, Deadline deadline, std::string_view input = {});

/// Like run_program(), for a tool that starts no daemon and may spin. It gets no more processor
/// time than is left until the deadline, so it also ends if the caller is killed.
Result<ProgramOutput>
run_tool_that_may_spin(const std::vector<std::string>& argv, Deadline deadline);

/// Like run_program(), but as the system account `user` with its groups, if the caller is root.
/// Errors: also bad_on_this_host when there is no such account.
Result<ProgramOutput>
run_program_as(const std::string& user, const std::vector<std::string>& argv, Deadline deadline);

/// Starts argv[0] with this environment in a new session, without input, and returns its process id
/// at once. The program survives when the caller's process group is killed. Its stdout and stderr
/// go to the open file `output`, or are discarded. `user`: as for run_program_as().
/// Errors: missing_software when it cannot be executed.
Result<pid_t> start_detached(
    const std::vector<std::string>& argv,
    std::vector<std::string> environment,
    int output = -1,
    const std::string& user = {});

} // namespace mmm
