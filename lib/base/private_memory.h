// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps passwords out of core dumps.
#pragma once

#include <sys/prctl.h>

namespace mmm {

/// From now on this process dumps no core, neither to a file nor to a core collector. Excluding
/// only part of the memory would not work, because strings and the client library copy passwords.
/// Programs that this process executes, such as the database server, can still dump core. That is
/// why RLIMIT_CORE is not used: they would inherit it.
inline void leave_no_core()
{
    ::prctl(PR_SET_DUMPABLE, 0, 0, 0, 0); // cannot fail with these arguments
}

} // namespace mmm
