// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Takes from a process all means to reach anything that it has not opened yet.
#pragma once

#include "lib/base/result.h"

namespace mmm::monitoring {

/// From now on this process can only use its open files and sockets, accept clients, and manage its
/// memory. Every other system call fails with EPERM, for root too: it can open no file, connect
/// nowhere, start no program, and neither signal nor inspect another process. The process must have
/// one thread. Errors: the kernel has no seccomp filters.
Result<> seal_process();

} // namespace mmm::monitoring
