// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Raises the CPU priority of programs that database clients wait for. This matters on a busy host.
#pragma once

#include <sys/resource.h>

namespace mmm {

/// Raises the priority from now on. Threads and processes started later inherit it.
inline void make_haste()
{
    ::setpriority(PRIO_PROCESS, 0, -10); // has no effect without the privilege
}

inline void take_turns()
{
    ::setpriority(PRIO_PROCESS, 0, 0);
}

} // namespace mmm
