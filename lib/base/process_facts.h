// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What /proc says of processes and their threads (proc(5)).
#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm {

/// All is empty for a process that has gone.
struct ProcessStat {
    std::string name; ///< its first 15 bytes
    char state = '\0';
    pid_t parent = 0;
    std::chrono::milliseconds processor_time{0};
    std::optional<std::int64_t> started_ms; ///< of the host's uptime
};

ProcessStat parse_process_stat(std::string_view text);
ProcessStat stat_of_process(pid_t pid);

/// The number in a line "NAME: 123" of the files io and status; 0 without such a line.
std::uint64_t process_figure(std::string_view text, std::string_view name, int base = 10);

/// The file name of its program, even if an upgrade has removed that file. Empty for a zombie.
std::string program_of_process(pid_t pid);

/// Compares the directories and not their names, which may be those of a container.
bool works_in_directory(pid_t pid, const std::string& directory);

std::vector<pid_t> list_processes();

/// The directories of its threads.
std::vector<std::filesystem::path> threads_of_process(pid_t pid);

char state_of_thread(const std::filesystem::path& thread);

} // namespace mmm
