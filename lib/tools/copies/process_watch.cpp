// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/process_watch.h"

#include "lib/base/cat.h"
#include "lib/base/process_facts.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"

#include <filesystem>

namespace mmm::copies {

namespace {

model::ProcessWork work_of_process(pid_t pid)
{
    const auto io = read_whole_file(cat("/proc/", pid, "/io"));
    // Asynchronous writes count only as write_bytes, those to some file systems only as wchar.
    return {
        process_figure(io, "wchar") + process_figure(io, "read_bytes") +
            process_figure(io, "write_bytes"),
        static_cast<std::uint64_t>(stat_of_process(pid).processor_time.count() / 1000)};
}

} // namespace

std::optional<pid_t> find_server_process(const LocalServer& server)
{
    std::error_code failed;
    // An upgrade may have given the program its other name, or removed the file that runs.
    const std::vector<std::string> programs{
        std::filesystem::weakly_canonical(server.binary, failed).filename(), "mysqld", "mariadbd"};
    for (const auto pid : list_processes()) {
        if (contains(programs, program_of_process(pid)) &&
            works_in_directory(pid, server.datadir)) {
            return pid;
        }
    }
    return std::nullopt;
}

void WorkDeadline::look_at(pid_t pid)
{
    const auto now = work_of_process(pid);
    if (!work_ || model::has_worked(*work_, now)) {
        work_ = now;
        deadline_ = Deadline::after(patience_);
    }
}

} // namespace mmm::copies
