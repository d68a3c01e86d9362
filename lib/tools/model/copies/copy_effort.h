// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How much of its host a copy may use. A server with clients may run beside it. Pure.
#pragma once

#include "lib/base/result.h"

#include <cstdint>
#include <string_view>

namespace mmm::model {

constexpr int most_copy_threads = 64;

/// What the operator has asked for; 0 leaves the choice to the functions below.
struct CopyEffort {
    unsigned threads = 0;
    std::uint64_t memory = 0; ///< bytes
};

/// For copying files side by side.
unsigned usual_threads(unsigned processors);

/// The buffer pool, in bytes, of a program that changes so much data, on a host with so much memory
/// to spare.
std::uint64_t usual_memory(std::uint64_t available, std::uint64_t data);

/// "50M" in bytes a second: K, M and G, with or without iB and /s; 0 for no text. Errors:
/// bad_parameter.
Result<std::uint64_t> parse_rate(std::string_view text);

/// "4G" in bytes; 0 for no text. Errors: bad_parameter, also for too little to run a server.
Result<std::uint64_t> parse_memory(std::string_view text);

} // namespace mmm::model
