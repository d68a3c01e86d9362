// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/config/history_file.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"
#include "lib/base/file_lock.h"
#include "lib/base/replace_file.h"
#include "lib/model/stored/stored_state.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>

namespace mmm::config {

namespace {

constexpr std::string_view prefix = "mysql-";
constexpr std::string_view history_suffix = ".history";

constexpr mode_t directory_of_root = 0755;

/// Nothing when there is no such file.
Result<std::string> read_text(const std::string& path)
{
    const Fd file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (!file.valid()) {
        return errno == ENOENT ? Result<std::string>(std::string{})
                               : Result<std::string>(system_error(cat("open \"", path, "\"")));
    }
    std::string text;
    std::array<char, 65536> part{};
    for (;;) {
        const auto got = ::read(file.get(), part.data(), part.size());
        if (got < 0 && errno != EINTR) {
            return system_error(cat("read \"", path, "\""));
        }
        if (got == 0) {
            return text;
        }
        text.append(part.data(), static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
    }
}

} // namespace

HistoryFile::HistoryFile(const std::string& resource, const std::string& directory)
    : path_(model::stored_path("mysql-R.history", resource, directory))
{
}

Result<> HistoryFile::append(const model::HistoryEntry& entry, Deadline deadline) const
{
    const auto directory = std::filesystem::path(path_).parent_path().string();
    if (::mkdir(directory.c_str(), directory_of_root) != 0 && errno != EEXIST) {
        return system_error(cat("create the directory \"", directory, "\""));
    }
    // Also when somebody else has made it, for root alone: the history is for everybody to read.
    ::chmod(directory.c_str(), directory_of_root);
    const auto lock = FileLock::take(cat(path_, ".lock"), deadline);
    if (!lock) {
        return Error(lock.error()).during("could not write the history of writer changes");
    }
    const auto text = read_text(path_);
    RETURN_IF_ERROR(text);
    return replace_file(
        path_,
        model::add_to_history(*text, entry, history_limit),
        readable_by_all,
        Lasting::durable);
}

Result<std::vector<model::HistoryEntry>> HistoryFile::read() const
{
    const auto text = read_text(path_);
    RETURN_IF_ERROR(text);
    return model::parse_history(*text);
}

std::vector<std::string> resources_with_history(const std::string& directory)
{
    std::vector<std::string> resources;
    std::error_code ignored; // no directory, no history
    for (const auto& entry : std::filesystem::directory_iterator(directory, ignored)) {
        const auto name = entry.path().filename().string();
        if (name.starts_with(prefix) && name.ends_with(history_suffix) &&
            name.size() > prefix.size() + history_suffix.size()) {
            resources.push_back(
                name.substr(prefix.size(), name.size() - prefix.size() - history_suffix.size()));
        }
    }
    std::ranges::sort(resources);
    return resources;
}

} // namespace mmm::config
