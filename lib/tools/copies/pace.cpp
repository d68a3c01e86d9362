// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/pace.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/errno_text.h"
#include "lib/tools/model/copies/work_progress.h"

#include <fcntl.h>

#include <algorithm>
#include <cerrno>
#include <thread>
#include <utility>

namespace mmm::copies {

void Throttle::count(std::uint64_t bytes)
{
    // Sleeps are longer than asked for. Any longer delay is not made good by being faster.
    constexpr std::chrono::milliseconds leeway{10};
    if (limit_ != 0) {
        due_ = std::max(
            due_ + std::chrono::nanoseconds(bytes * std::nano::den / limit_),
            std::chrono::steady_clock::now() - leeway);
        std::this_thread::sleep_until(due_);
    }
}

OnBytes progress_lines(Tell tell, std::string what, std::uint64_t expected)
{
    constexpr std::int64_t first_interval_ms = 10000;
    constexpr std::int64_t minute_ms = 60000;
    return [tell = std::move(tell),
            what = std::move(what),
            expected,
            began = uptime_ms(),
            due = first_interval_ms,
            done = std::uint64_t{0}](std::uint64_t bytes) mutable {
        done += bytes;
        if (const auto passed = uptime_ms() - began; tell && passed >= due) {
            due = passed + (passed < minute_ms ? first_interval_ms : minute_ms);
            const auto rate = done * 1000 / static_cast<std::uint64_t>(passed);
            tell(cat(what, ": ", model::progress_text(done, expected, rate)));
        }
    };
}

Result<> write_paced(int output, RateLimit limit, const OnBytes& on_bytes, const FileWork& work)
{
    constexpr std::uint64_t largest = 1U << 20U;
    auto pipe = make_pipe();
    RETURN_IF_ERROR(pipe);
    Result<> passed;
    std::jthread passing([&] {
        Throttle throttle(limit.rate);
        const auto part = limit.rate == 0 ? largest : std::min(largest, limit.rate / 8 + 1);
        for (ssize_t moved = 1; moved != 0 && passed;) {
            moved = ::splice(pipe->out.get(), nullptr, output, nullptr, part, 0);
            if (moved > 0) {
                const auto bytes = static_cast<std::uint64_t>(moved);
                const auto limited = std::min(bytes, limit.bytes);
                limit.bytes -= limited;
                on_bytes(bytes);
                throttle.count(limited);
            } else if (moved < 0 && errno != EINTR) {
                passed = system_error("pass on the copy");
            }
        }
        pipe->out.reset(); // the work ends when nobody reads any more
    });
    const auto written = work(pipe->in.get());
    pipe->in.reset();
    passing.join();
    return written ? passed : written;
}

} // namespace mmm::copies
