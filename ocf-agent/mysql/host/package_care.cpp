// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/package_care.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/node/login_keeper.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <sys/stat.h>

#include <chrono>
#include <filesystem>

namespace mmm::mysql {

namespace {

constexpr std::chrono::seconds log_flush_limit{5};

Result<> flush_text_logs(const Settings& settings)
{
    auto connection = log_in(settings, "", Deadline::after(log_flush_limit));
    RETURN_IF_ERROR(connection);
    RETURN_IF_ERROR(connection->execute("FLUSH LOCAL ERROR LOGS, SLOW LOGS, GENERAL LOGS"));
    log::notice("the server's error log was removed, probably by logrotate; it has a new one now");
    return {};
}

} // namespace

void reopen_socket_directory(const Settings& settings)
{
    constexpr const char* directory = "/run/mysqld";

    struct stat status{};

    // Only root can put something else in its place.
    if ((settings.socket.starts_with(cat(directory, "/")) ||
         settings.socket.starts_with(cat("/var", directory, "/"))) &&
        ::lstat(directory, &status) == 0 && S_ISDIR(status.st_mode) &&
        (status.st_mode & ALLPERMS) == S_IRWXU && ::chmod(directory, 0755) == 0) {
        log::notice(
            cat(directory, " had mode 700, as after an upgrade of MySQL; it has 755 again"));
    }
}

void reopen_rotated_logs(const Settings& settings)
{
    const auto pid = find_server(settings);
    const auto errors = cat("/proc/", pid.value_or(0), "/fd/2");

    struct stat status{};

    if (!pid || ::stat(errors.c_str(), &status) != 0 || !S_ISREG(status.st_mode) ||
        status.st_nlink != 0) {
        return;
    }
    // Without log_error the server writes to our own file, which it cannot open anew.
    std::error_code gone;
    if (!std::filesystem::read_symlink(errors, gone).string().starts_with("/var/log/mmm-ha/")) {
        log::failure(start_job(settings.resource, jobs::log_flush, [=](Deadline) {
            return flush_text_logs(settings);
        }));
    }
}

} // namespace mmm::mysql
