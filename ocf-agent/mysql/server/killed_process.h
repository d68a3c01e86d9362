// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What SIGKILL cannot end at once: threads that wait in the kernel, usually for a disk.
#pragma once

#include <sys/types.h>

#include <string_view>

namespace mmm::mysql {

/// True if the process was sent SIGKILL and all its remaining threads wait in the kernel (state D).
/// None of them returns to the program, so it answers no client and starts no work. Its files and
/// ports are freed when the wait is over (proc(5), signal(7)).
bool is_left_in_kernel(pid_t pid);

/// Pure. True if the text of /proc/PID/status shows a pending SIGKILL.
bool shows_pending_kill(std::string_view status);

} // namespace mmm::mysql
