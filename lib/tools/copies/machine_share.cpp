// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/machine_share.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"

#include <algorithm>
#include <filesystem>
#include <thread>

namespace mmm::copies {

namespace {

/// The number behind a word in one of the kernel's tables; 0 if there is none.
std::uint64_t number_behind(std::string_view word, const std::string& path)
{
    const auto words = split(read_whole_file(path));
    const auto found = std::ranges::find(words, word);
    return words.end() - found < 2 ? 0 : parse_number<std::uint64_t>(found[1]).value_or(0);
}

/// In a container or a unit with a limit, /proc/meminfo tells of more than there is.
std::uint64_t available_memory()
{
    auto available = number_behind("MemAvailable:", "/proc/meminfo") * 1024;
    for (const auto& line : split(read_whole_file("/proc/self/cgroup"), "\n")) {
        if (!line.starts_with("0::")) {
            continue;
        }
        for (std::filesystem::path group(line.substr(3));; group = group.parent_path()) {
            const auto folder = cat("/sys/fs/cgroup", group.string());
            if (const auto limit = parse_number<std::uint64_t>(
                    trim(read_whole_file(cat(folder, "/memory.max"))))) {
                const auto used = number_behind("anon", cat(folder, "/memory.stat"));
                available = std::min(available, *limit - std::min(*limit, used));
            }
            if (!group.has_relative_path()) {
                break;
            }
        }
    }
    return available;
}

} // namespace

unsigned threads_for_copy(const LocalServer& server)
{
    return server.effort.threads != 0 ? server.effort.threads
                                      : model::usual_threads(std::thread::hardware_concurrency());
}

std::uint64_t memory_for_copy(const LocalServer& server, std::uint64_t data)
{
    return server.effort.memory != 0 ? server.effort.memory
                                     : model::usual_memory(available_memory(), data);
}

} // namespace mmm::copies
