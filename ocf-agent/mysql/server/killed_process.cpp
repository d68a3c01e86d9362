// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/server/killed_process.h"

#include "lib/base/cat.h"
#include "lib/base/process_facts.h"
#include "lib/base/whole_file.h"

#include <csignal>
#include <cstdint>

namespace mmm::mysql {

bool shows_pending_kill(std::string_view status)
{
    constexpr std::uint64_t kill_bit = std::uint64_t{1} << (SIGKILL - 1);
    return ((process_figure(status, "SigPnd", 16) | process_figure(status, "ShdPnd", 16)) &
            kill_bit) != 0;
}

bool is_left_in_kernel(pid_t pid)
{
    if (!shows_pending_kill(read_whole_file(cat("/proc/", pid, "/status")))) {
        return false;
    }
    bool waits = false;
    for (const auto& thread : threads_of_process(pid)) {
        switch (state_of_thread(thread)) {
        case 'D':
            waits = true;
            break;
        case 'Z':
        case 'X':
        case '\0': // it has gone meanwhile
            break;
        default:
            return false;
        }
    }
    return waits;
}

} // namespace mmm::mysql
