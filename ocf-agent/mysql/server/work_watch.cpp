// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/server/work_watch.h"

#include "lib/base/cat.h"
#include "lib/base/process_facts.h"
#include "lib/base/whole_file.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

/// Of work_of() in a second: 2 % of a processor, or 200 KiB. A server that only waits does less.
constexpr std::uint64_t least_work = 200;
constexpr std::chrono::milliseconds work_interval{2000};

/// Since the process began: 10 for each millisecond of processor time, 1 for each KiB read or
/// written.
std::uint64_t work_of(pid_t process)
{
    auto done = 10 * static_cast<std::uint64_t>(stat_of_process(process).processor_time.count());
    const auto io = read_whole_file(cat("/proc/", process, "/io"));
    for (const auto* name : {"rchar", "wchar", "read_bytes", "write_bytes"}) {
        done += process_figure(io, name) / 1024;
    }
    return done;
}

} // namespace

WorkWatch::WorkWatch(pid_t process)
    : process_(process)
    , done_(work_of(process))
    , looked_at_(std::chrono::steady_clock::now())
    , busy_at_(looked_at_)
{
}

std::chrono::milliseconds WorkWatch::idle()
{
    const auto now = std::chrono::steady_clock::now();
    const auto passed = std::chrono::duration_cast<std::chrono::milliseconds>(now - looked_at_);
    if (passed >= work_interval) {
        const auto done = work_of(process_);
        if (done - std::min(done_, done) >=
            least_work * static_cast<std::uint64_t>(passed.count()) / 1000) {
            busy_at_ = now;
        }
        done_ = done;
        looked_at_ = now;
    }
    return std::chrono::duration_cast<std::chrono::milliseconds>(now - busy_at_);
}

} // namespace mmm::mysql
