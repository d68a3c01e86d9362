// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/server/server_log.h"

#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/confinement.h"
#include "lib/base/errno_text.h"
#include "lib/base/file_lock.h"
#include "lib/base/format.h"
#include "lib/base/surroundings.h"
#include "lib/base/text.h"
#include "lib/model/server/error_log.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/read_options.h"

#include <climits>

#include <fcntl.h>
#include <pwd.h>
#include <sys/klog.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <ranges>
#include <utility>

namespace mmm::mysql {

namespace {

constexpr const char* output_folder = "/var/log/mmm-ha";
constexpr std::uint64_t largest_output = 16U << 20U;
/// Of one start, from its end: a crash recovery reports its progress for hours.
constexpr std::uint64_t most_to_read = 1U << 20U;
constexpr std::chrono::milliseconds relay_limit{500};

std::string output_file(const Settings& settings)
{
    return cat(output_folder, "/mysql-", settings.resource, ".log");
}

/// Whoever else may write there could put a link in the file's place.
Result<> make_output_folder()
{
    struct stat folder{};

    if ((::mkdir(output_folder, 0755) != 0 && errno != EEXIST) ||
        ::stat(output_folder, &folder) != 0) {
        return system_error(cat("make the directory \"", output_folder, "\""));
    }
    if (folder.st_uid != ::geteuid() || (folder.st_mode & (S_IWGRP | S_IWOTH)) != 0) {
        return Error{
            Errc::no_permission,
            cat("users other than root may write in ",
                output_folder,
                "; set its owner to root and its mode to 755")};
    }
    return {};
}

model::OptionList server_options(const Settings& settings)
{
    auto further = settings.additional_parameters;
    if (!settings.log.empty()) {
        further.insert(further.begin(), cat("--log-error=", settings.log));
    }
    return read_server_options(settings.binary, settings.config, further)
        .value_or(model::list_options({}, further));
}

/// The server's account decides what stands under the name of its log, and everybody in the cluster
/// reads the reason. So root reads only a file of that account.
std::string read_behind(const LogEnd& end, const Settings& settings)
{
    const Fd file(::open(end.file.c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
    const auto* account = ::getpwnam(settings.user.c_str());

    struct stat status{};

    if (!file.valid() || account == nullptr || ::fstat(file.get(), &status) != 0 ||
        !S_ISREG(status.st_mode) || status.st_uid != account->pw_uid) {
        return {};
    }
    const auto size = static_cast<std::uint64_t>(status.st_size);
    const auto written = size < end.size ? size : size - end.size; // a shorter one was rotated
    std::string text(std::min(written, most_to_read), '\0');
    const auto got =
        ::pread(file.get(), text.data(), text.size(), static_cast<off_t>(size - text.size()));
    text.resize(static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
    return text;
}

LogEnd end_of_log(const std::string& file)
{
    struct stat status{};

    const bool exists = ::lstat(file.c_str(), &status) == 0;
    return {file, exists ? static_cast<std::uint64_t>(status.st_size) : 0};
}

/// Held while output of the server may be on its way to the file.
std::string relay_lock(const Settings& settings)
{
    return model::lock_or_socket(settings.resource, ".output.lock");
}

/// A failed write is passed over: the server must be able to write on.
void copy_until_end(int from, int to)
{
    std::array<char, 16384> buffer{};
    for (;;) {
        const auto got = ::read(from, buffer.data(), buffer.size());
        if (got > 0) {
            [[maybe_unused]] const auto kept =
                ::write(to, buffer.data(), static_cast<std::size_t>(got));
        } else if (got == 0 || errno != EINTR) {
            return;
        }
    }
}

/// The kernel takes a file from a confined server whose profile does not name that file, but leaves
/// it a pipe. Gives the end for the server; the process behind the pipe ends with the server.
Result<Fd> relay_to(const Fd& file, const Settings& settings, const passwd* account)
{
    std::array<int, 2> ends{};
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
        return system_error("create a pipe");
    }
    const Fd from(ends[0]);
    Fd for_server(ends[1]);
    if (account != nullptr && ::fchown(for_server.get(), account->pw_uid, account->pw_gid) != 0) {
        return system_error("give the server a pipe");
    }
    const auto lock = FileLock::take(relay_lock(settings), Deadline::after(relay_limit));
    std::vector<int> kept{from.get(), file.get()};
    if (lock) {
        kept.push_back(lock->file());
    }
    RETURN_IF_ERROR(run_in_background("mmm-server-log", kept, [from = from.get(), to = file.get()] {
        copy_until_end(from, to);
    }));
    return for_server;
}

} // namespace

Result<Fd> open_server_output(const Settings& settings)
{
    RETURN_IF_ERROR(make_output_folder());
    const auto path = output_file(settings);
    if (end_of_log(path).size > largest_output) {
        static_cast<void>(std::rename(path.c_str(), cat(path, ".old").c_str()));
    }
    Fd file(::open(path.c_str(), O_WRONLY | O_APPEND | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600));
    // The server's own, as its log_error is: with log_error=/dev/stderr it opens this file again.
    const auto* account = ::getpwnam(settings.user.c_str());
    if (!file.valid() ||
        (account != nullptr && ::fchown(file.get(), account->pw_uid, account->pw_gid) != 0)) {
        return system_error(cat("open \"", path, "\""));
    }
    return may_confine_server() ? relay_to(file, settings, account) : Result<Fd>(std::move(file));
}

std::vector<LogEnd> ends_of_logs(const Settings& settings)
{
    std::vector<LogEnd> ends{end_of_log(output_file(settings))};
    for (const auto& file : model::error_log_files(
             server_options(settings), settings.datadir, settings.pid_file, host_name())) {
        ends.push_back(end_of_log(file));
    }
    return ends;
}

std::string named_log_index(const Settings& settings)
{
    return model::log_index_file(server_options(settings), settings.datadir);
}

ServerWords read_server_words(const Settings& settings, const std::vector<LogEnd>& ends)
{
    static_cast<void>(FileLock::take(relay_lock(settings), Deadline::after(relay_limit)));
    ServerWords words{output_file(settings), {}};
    // A server that has opened its log_error writes nowhere else, so its last words are there.
    for (const auto& end : ends) {
        const auto text = read_behind(end, settings);
        auto reason = model::reason_in_log(text);
        if (reason || (!text.empty() && !words.reason)) {
            words = {end.file, std::move(reason)};
        }
    }
    return words;
}

std::string cause_of_crash(const Settings& settings, const std::vector<LogEnd>& logs, pid_t pid)
{
    constexpr int read_all = 3; // SYSLOG_ACTION_READ_ALL
    std::string kernel_log(most_to_read, '\0');
    const auto size = ::klogctl(read_all, kernel_log.data(), static_cast<int>(kernel_log.size()));
    kernel_log.resize(static_cast<std::size_t>(std::max(size, 0)));
    if (const auto kill = model::oom_kill_in(kernel_log, pid)) {
        return formatted("the kernel killed its server for lack of memory: {}", *kill);
    }
    // The last one is log_error, if the server has that option.
    for (const auto& log : logs | std::views::reverse) {
        const auto errors = model::last_errors_in_log(read_behind({log.file, 0}, settings));
        if (!errors.empty()) {
            return formatted(
                "its server crashed, and {} ends with: {}", log.file, join(errors, "; "));
        }
    }
    return {};
}

std::string read_new_lines(const Settings& settings, LogEnd& end)
{
    const auto size = end_of_log(end.file).size;
    auto text = size == end.size ? "" : read_behind(end, settings);
    const auto whole = text.rfind('\n') + 1;
    end.size = size - std::min<std::uint64_t>(size, text.size() - whole);
    text.resize(whole);
    return text;
}

} // namespace mmm::mysql
