// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/server/work_watch.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

/// Of work_done() in a second: 2 % of a processor, or 200 KiB. A server that only waits does less.
constexpr std::uint64_t least_work = 200;
constexpr std::chrono::milliseconds work_interval{2000};

std::uint64_t work_of(pid_t process)
{
    const auto folder = cat("/proc/", process);
    return work_done(read_whole_file(cat(folder, "/stat")), read_whole_file(cat(folder, "/io")));
}

std::uint64_t number_behind(std::string_view text, std::string_view name)
{
    const auto begin = text.find(name);
    if (begin == std::string_view::npos) {
        return 0;
    }
    const auto number = text.substr(begin + name.size());
    return parse_number<std::uint64_t>(trim(number.substr(0, number.find('\n')))).value_or(0);
}

} // namespace

std::uint64_t work_done(std::string_view stat, std::string_view io)
{
    constexpr std::size_t user_time = 11; // proc(5), counted behind the name, which may have blanks
    const auto name_end = std::min(stat.rfind(')'), stat.size());
    const auto fields = split(stat.substr(name_end == stat.size() ? name_end : name_end + 1));
    std::uint64_t done = 0;
    for (const auto index : {user_time, user_time + 1}) {
        if (index < fields.size()) {
            done += 100 * parse_number<std::uint64_t>(fields[index]).value_or(0);
        }
    }
    for (const std::string_view name : {"rchar:", "wchar:", "\nread_bytes:", "\nwrite_bytes:"}) {
        done += number_behind(io, name) / 1024;
    }
    return done;
}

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
