// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The one way to start a program as another user.
#pragma once

#include "lib/base/result.h"

#include <sys/types.h>

#include <functional>
#include <string>
#include <vector>

namespace mmm {

struct ProgramStart {
    std::vector<std::string> argv; ///< argv[0] is an absolute path
    std::vector<std::string> environment;
    std::vector<int> files; ///< become its descriptors 0, 1, 2 and so on; -1 stands for /dev/null
    std::string user = {};  ///< a system account; ignored if empty, or if the caller is not root
    bool ends_with_caller = false;
    /// Runs in the child before the user changes, and may only make system calls. Returns errno, or
    /// 0.
    std::function<int()> prepare = {};
};

/// Returns the id of the process, which leads a new process group. As another user it has that
/// account's groups, works in "/", and loses the caller's controlling terminal.
/// Errors: missing_software when it cannot be executed, bad_on_this_host for an unknown user.
Result<pid_t> start_program(ProgramStart start);

/// The error for a program whose start has failed with this errno.
Error not_executed(const std::string& program, int number);

} // namespace mmm
