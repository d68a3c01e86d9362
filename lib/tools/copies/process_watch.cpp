// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/process_watch.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/tools/copies/file_moves.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>

namespace mmm::copies {

namespace {

model::ProcessWork work_of_process(pid_t pid)
{
    const auto number = [](const std::string& word) {
        return parse_number<std::uint64_t>(word).value_or(0);
    };
    model::ProcessWork work;
    const auto io = split(read_whole_file(cat("/proc/", pid, "/io")));
    for (std::size_t i = 0; i + 1 < io.size(); i += 2) {
        // Asynchronous writes count only as write_bytes, those to some file systems only as wchar.
        if (io[i] == "wchar:" || io[i] == "read_bytes:" || io[i] == "write_bytes:") {
            work.bytes += number(io[i + 1]);
        }
    }
    constexpr std::size_t user_time = 12; // the fields of proc(5) are counted from the name's end
    const auto stat = read_whole_file(cat("/proc/", pid, "/stat"));
    const auto fields = split(stat.substr(std::min(stat.rfind(')'), stat.size())));
    if (fields.size() > user_time + 1) {
        work.processor_seconds = (number(fields[user_time]) + number(fields[user_time + 1])) /
                                 static_cast<std::uint64_t>(::sysconf(_SC_CLK_TCK));
    }
    return work;
}

} // namespace

std::optional<pid_t> find_server_process(const LocalServer& server)
{
    std::error_code failed;
    // An upgrade may have given the program its other name, or removed the file that runs.
    const std::vector<std::string> programs{
        std::filesystem::weakly_canonical(server.binary, failed).filename(), "mysqld", "mariadbd"};
    for (const auto& name : names_in("/proc").value_or({})) {
        const auto pid = parse_number<pid_t>(name);
        if (!pid) {
            continue;
        }
        auto program =
            std::filesystem::read_symlink(cat("/proc/", name, "/exe"), failed).filename().string();
        program = program.substr(0, program.rfind(" (deleted)"));
        if (!failed && contains(programs, program) &&
            std::filesystem::equivalent(cat("/proc/", name, "/cwd"), server.datadir, failed)) {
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
