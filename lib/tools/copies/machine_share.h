// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The threads and the memory that a copy gets on this machine.
#pragma once

#include "lib/tools/copies/local_server.h"

#include <cstdint>

namespace mmm::copies {

unsigned threads_for_copy(const LocalServer& server);

/// The buffer pool of a program that changes so many bytes of data.
std::uint64_t memory_for_copy(const LocalServer& server, std::uint64_t data);

} // namespace mmm::copies
