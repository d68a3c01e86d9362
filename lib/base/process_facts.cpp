// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/process_facts.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"

#include <unistd.h>

namespace mmm {

namespace {

std::vector<std::filesystem::path> entries_of_proc(const std::string& directory)
{
    std::vector<std::filesystem::path> paths;
    std::error_code failed;
    for (std::filesystem::directory_iterator each(directory, failed), end; !failed && each != end;
         each.increment(failed)) {
        paths.push_back(each->path());
    }
    return paths;
}

} // namespace

ProcessStat parse_process_stat(std::string_view text)
{
    // Counted behind the name, which may have any characters.
    enum Field : std::size_t {
        state = 0,
        parent = 1,
        user_time = 11,
        system_time = 12,
        start_time = 19
    };

    const auto begin = text.find('(');
    const auto end = text.rfind(')');
    const auto fields = split(text.substr(end + 1));
    if (begin >= end || fields.size() <= start_time) {
        return {};
    }
    const auto milliseconds = [&](Field field) {
        return parse_number<std::int64_t>(fields[field]).value_or(0) * 1000 /
               ::sysconf(_SC_CLK_TCK);
    };
    return {
        std::string(text.substr(begin + 1, end - begin - 1)),
        fields[state].front(),
        parse_number<pid_t>(fields[parent]).value_or(0),
        std::chrono::milliseconds(milliseconds(user_time) + milliseconds(system_time)),
        milliseconds(start_time)};
}

ProcessStat stat_of_process(pid_t pid)
{
    return parse_process_stat(read_whole_file(cat("/proc/", pid, "/stat")));
}

std::uint64_t process_figure(std::string_view text, std::string_view name, int base)
{
    const auto lines = cat("\n", text);
    const auto label = cat("\n", name, ":");
    std::uint64_t figure = 0;
    if (const auto at = lines.find(label); at != std::string::npos) {
        const auto digits = trim(std::string_view(lines).substr(at + label.size()));
        std::from_chars(digits.begin(), digits.end(), figure, base);
    }
    return figure;
}

std::string program_of_process(pid_t pid)
{
    std::error_code gone;
    const auto name =
        std::filesystem::read_symlink(cat("/proc/", pid, "/exe"), gone).filename().string();
    return name.substr(0, name.rfind(" (deleted)"));
}

bool works_in_directory(pid_t pid, const std::string& directory)
{
    std::error_code gone;
    return std::filesystem::equivalent(cat("/proc/", pid, "/cwd"), directory, gone);
}

std::vector<pid_t> list_processes()
{
    std::vector<pid_t> pids;
    for (const auto& entry : entries_of_proc("/proc")) {
        if (const auto pid = parse_number<pid_t>(entry.filename().string())) {
            pids.push_back(*pid);
        }
    }
    return pids;
}

std::vector<std::filesystem::path> threads_of_process(pid_t pid)
{
    return entries_of_proc(cat("/proc/", pid, "/task"));
}

char state_of_thread(const std::filesystem::path& thread)
{
    return parse_process_stat(read_whole_file(thread / "stat")).state;
}

} // namespace mmm
