// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The pace of long work: holding it down, and telling of it.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/copies/piped_program.h"

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

namespace mmm::copies {

/// Waits as long as it takes to be no faster than allowed.
class Throttle {
public:
    /// Bytes a second; 0: as fast as it goes.
    explicit Throttle(std::uint64_t limit)
        : limit_(limit)
    {
    }

    void count(std::uint64_t bytes);

private:
    std::uint64_t limit_;
    std::chrono::steady_clock::time_point due_ = std::chrono::steady_clock::now();
};

/// Told the bytes that are done since the last call.
using OnBytes = std::function<void(std::uint64_t bytes)>;

/// Tells "WHAT: 43 % of 12.4 GiB, 95.0 MiB/s, 2 min left": every ten seconds at first, then every
/// minute. `tell` may be empty.
OnBytes progress_lines(Tell tell, std::string what, std::uint64_t expected);

struct RateLimit {
    std::uint64_t rate = 0;  ///< bytes a second; 0: no limit
    std::uint64_t bytes = 0; ///< for so many it holds
};

/// What the work writes gets to the pipe `output`, no faster than allowed.
Result<> write_paced(int output, RateLimit limit, const OnBytes& on_bytes, const FileWork& work);

} // namespace mmm::copies
