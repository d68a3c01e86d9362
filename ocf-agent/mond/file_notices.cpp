// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/file_notices.h"

#include <sys/inotify.h>
#include <unistd.h>

#include <array>
#include <cstddef>
#include <cstring>

namespace mmm::mond {

namespace {

/// The names in what was read from an inotify file, one of which is wanted.
bool names_file(const char* begin, std::size_t size, std::string_view file_name)
{
    bool found = false;
    for (std::size_t at = 0; at + sizeof(inotify_event) <= size;) {
        inotify_event event{};
        std::memcpy(&event, begin + at, sizeof(event));
        at += sizeof(event);
        // Padded with zeros; cut short by none when it overflowed, where nothing is known.
        const std::string_view name(begin + at, ::strnlen(begin + at, event.len));
        found = found || name == file_name || (event.mask & IN_Q_OVERFLOW) != 0;
        at += event.len;
    }
    return found;
}

} // namespace

bool take_notices_of(const Fd& notices, std::string_view file_name)
{
    alignas(inotify_event) std::array<char, 4096> buffer{};
    bool found = false;
    for (;;) {
        const auto got = ::read(notices.get(), buffer.data(), buffer.size());
        if (got <= 0) {
            return found;
        }
        found = names_file(buffer.data(), static_cast<std::size_t>(got), file_name) || found;
    }
}

} // namespace mmm::mond
