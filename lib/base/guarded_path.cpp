// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/guarded_path.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <climits>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <filesystem>

namespace mmm {

namespace {

/// As many as the kernel follows.
constexpr int most_links = 40;

Fd walk_from(const Fd& start, const std::string& path, int& links);

Fd follow_link(const Fd& directory, const Fd& link, uid_t owner, int& links)
{
    std::array<char, PATH_MAX> text{};
    const auto size = ::readlinkat(link.get(), "", text.data(), text.size());
    if (size < 0 || ++links > most_links) {
        errno = size < 0 ? errno : ELOOP;
        return {};
    }
    auto target = walk_from(directory, {text.data(), static_cast<std::size_t>(size)}, links);

    struct stat status{};

    if (!target.valid() || owner == 0 || owner == ::geteuid() ||
        (::fstat(target.get(), &status) == 0 && status.st_uid == owner)) {
        return target;
    }
    errno = ELOOP;
    return {};
}

Fd walk_from(const Fd& start, const std::string& path, int& links)
{
    Fd here(
        ::openat(
            start.valid() ? start.get() : AT_FDCWD,
            path.starts_with('/') ? "/" : ".",
            O_PATH | O_CLOEXEC));
    for (const auto& name : split(path, "/")) {
        Fd next(::openat(here.get(), name.c_str(), O_PATH | O_NOFOLLOW | O_CLOEXEC));

        struct stat status{};

        if (!next.valid() || ::fstat(next.get(), &status) != 0) {
            return {};
        }
        here = S_ISLNK(status.st_mode) ? follow_link(here, next, status.st_uid, links)
                                       : std::move(next);
        if (!here.valid()) {
            break;
        }
    }
    return here;
}

} // namespace

Fd open_guarded(const std::string& path, int flags)
{
    int links = 0;
    auto found = walk_from({}, path, links);

    struct stat status{};

    if (!found.valid() || ::fstat(found.get(), &status) != 0) {
        return {};
    }
    if (!S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode)) {
        errno = EINVAL; // whoever opens a pipe waits for its other end
        return {};
    }
    return Fd(::open(cat("/proc/self/fd/", found.get()).c_str(), flags | O_CLOEXEC));
}

DirectoryEntry entry_at(const std::string& path)
{
    std::filesystem::path whole(path);
    if (!whole.has_filename()) {
        whole = whole.parent_path();
    }
    auto name = whole.filename().string();
    return {open_guarded(whole.parent_path().string(), O_PATH | O_DIRECTORY), std::move(name)};
}

std::string read_guarded(const std::string& path)
{
    const auto file = open_guarded(path, O_RDONLY);
    std::string text;
    std::array<char, 4096> buffer{};
    for (;;) {
        const auto got = ::read(file.get(), buffer.data(), buffer.size());
        if (got <= 0) {
            return text;
        }
        text.append(buffer.data(), static_cast<std::size_t>(got));
    }
}

} // namespace mmm
