// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Work of ours at one end of a pipe, and a program at the other.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/child_program.h"

#include <functional>

namespace mmm::copies {

/// Work with an open file, as a rule one end of a pipe.
using FileWork = std::function<Result<>(int file)>;

struct Pipe {
    Fd out; ///< to read from
    Fd in;
};

Result<Pipe> make_pipe();

/// The program reads what the work writes. Without a program the work writes to `command.output`.
/// Errors: those of the work, missing_software, tool_failed.
Result<> write_through(ChildCommand command, const Stopped& stopped, const FileWork& work);

/// The work reads what the program writes. Without a program it reads `command.input`.
Result<> read_through(ChildCommand command, const Stopped& stopped, const FileWork& work);

/// Hands on what is in a file, piece by piece. Errors: those of `take`; what the system says.
Result<> read_to_end(
    int file, const Stopped& stopped, const std::function<Result<>(std::string_view)>& take);

} // namespace mmm::copies
