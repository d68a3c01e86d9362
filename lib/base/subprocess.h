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

/// What a program left behind. A program ended by a signal has exit_status 128 + signal.
struct ProgramOutput {
    int exit_status = 0;
    std::string standard_output;
    std::string standard_error;
};

/// Runs argv[0] (an absolute path) with LC_ALL=C, without OCF_RESKEY_CRM_meta_* and with `input` to
/// read, and waits for its end.
/// At the deadline it is killed with its whole process group and the error is Errc::timeout.
/// Each output is kept up to 16 MiB; the rest is read and dropped.
/// Errors: missing_software when it cannot be executed; a non-zero exit status is not an error.
Result<ProgramOutput>
run_program(const std::vector<std::string>& argv, Deadline deadline, std::string_view input = {});

/// The same under an account of the system, with its groups, if the caller is root.
/// Errors: also bad_on_this_host when there is no such account.
Result<ProgramOutput>
run_program_as(const std::string& user, const std::vector<std::string>& argv, Deadline deadline);

/// Starts argv[0] with this environment in a session of its own, without input, and does not wait
/// for it: it lives on when the caller's process group is killed. Gives its process id. Both of its
/// outputs go to the open file `output`, or nowhere. `user`: as for run_program_as().
/// Errors: missing_software when it cannot be executed.
Result<pid_t> start_detached(
    const std::vector<std::string>& argv,
    std::vector<std::string> environment,
    int output = -1,
    const std::string& user = {});

} // namespace mmm
