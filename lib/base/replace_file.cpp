// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/replace_file.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <filesystem>

namespace mmm {

namespace {

/// False with errno.
bool write_text(const Fd& file, std::string_view text)
{
    while (!text.empty()) {
        const auto written = ::write(file.get(), text.data(), text.size());
        if (written < 0 && errno != EINTR) {
            return false;
        }
        text.remove_prefix(written < 0 ? 0 : static_cast<std::size_t>(written));
    }
    return true;
}

/// Until the directory is synced, a power cut may bring the old file back.
Result<> sync_directory_of(const std::string& path)
{
    const auto directory = (std::filesystem::path(path).parent_path() / ".").string();
    const Fd fd(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    return fd.valid() && ::fsync(fd.get()) == 0
               ? Result<>()
               : Result<>(system_error(cat("sync \"", path, "\" to disk")));
}

/// The last resort on a full file system: the file's own blocks take the new text, if it fits. A
/// reader may see parts of both texts meanwhile. Blank lines cover the rest of a longer old text,
/// so that one system call does it all.
bool overwrite(const std::string& path, std::string text)
{
    constexpr std::size_t block = 512; // of st_blocks

    struct stat status{};

    // Other accounts may write in the directory, and could have put a link or a pipe there.
    const Fd fd(::open(path.c_str(), O_WRONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
    if (!fd.valid() || ::fstat(fd.get(), &status) != 0) {
        return false;
    }
    text.resize(std::max(text.size(), static_cast<std::size_t>(status.st_size)), '\n');
    return text.size() <= static_cast<std::size_t>(status.st_blocks) * block &&
           ::pwrite(fd.get(), text.data(), text.size(), 0) == static_cast<ssize_t>(text.size());
}

} // namespace

Result<> replace_file(const std::string& path, std::string_view text, mode_t mode, Lasting lasting)
{
    const bool is_durable = lasting == Lasting::durable;
    auto temporary = cat(path, ".XXXXXX");
    const Fd file(::mkostemp(temporary.data(), O_CLOEXEC)); // with mode 600
    if (file.valid() && write_text(file, text) && ::fchmod(file.get(), mode) == 0 &&
        (!is_durable || ::fsync(file.get()) == 0) &&
        ::rename(temporary.c_str(), path.c_str()) == 0) {
        return is_durable ? sync_directory_of(path) : Result<>();
    }
    const int error = errno;
    if (file.valid()) {
        ::unlink(temporary.c_str());
    }
    if (error == ENOSPC && !is_durable && overwrite(path, std::string(text))) {
        return {};
    }
    return system_error(cat("write \"", path, "\""), error);
}

void make_directory_of(const std::string& path)
{
    std::error_code ignored;
    std::filesystem::create_directories(std::filesystem::path(path).parent_path(), ignored);
}

} // namespace mmm
