// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/configuration_watch.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "ocf-agent/mond/file_notices.h"

#include <poll.h>
#include <sys/inotify.h>

#include <string_view>

namespace mmm::mond {

namespace {

constexpr const char* directory = "/var/lib/pacemaker/cib";
constexpr std::string_view file_name = "cib.xml";

/// pcs and crmsh make several changes of one command.
constexpr std::chrono::milliseconds configuration_watch_pause{50};
/// Where cib.xml cannot be watched, set_online and set_offline take effect within this time.
constexpr std::chrono::milliseconds blind_interval{10000};

} // namespace

ConfigurationWatch::ConfigurationWatch()
    : notices_(::inotify_init1(IN_CLOEXEC | IN_NONBLOCK))
{
    if (!notices_.valid() ||
        ::inotify_add_watch(notices_.get(), directory, IN_MOVED_TO | IN_CLOSE_WRITE) < 0) {
        const auto error = system_error(cat("watch \"", directory, "\""));
        log::info(
            cat(error.message,
                "; set_online and set_offline take effect only at the next monitor operation"));
        notices_.reset();
    }
}

bool ConfigurationWatch::wait(Deadline deadline)
{
    if (!notices_.valid()) {
        pause_for(blind_interval);
        return true;
    }
    pollfd watched{notices_.get(), POLLIN, 0};
    do {
        if (::poll(&watched, 1, static_cast<int>(deadline.remaining().count())) == 0) {
            return false;
        }
    } while (!take_notices_of(notices_, file_name));
    pause_for(configuration_watch_pause);
    static_cast<void>(take_notices_of(notices_, file_name)); // of changes that belonged together
    return true;
}

} // namespace mmm::mond
