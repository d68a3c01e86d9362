// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/state_file.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <filesystem>

namespace mmm {

StateValues read_state_file(const std::string& path)
{
    auto values = load_state_file(path);
    return values ? *std::move(values) : StateValues();
}

Result<StateValues> load_state_file(const std::string& path)
{
    const Fd file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (!file.valid()) {
        return errno == ENOENT ? Result<StateValues>() : system_error(cat("read \"", path, "\""));
    }
    std::string text;
    std::array<char, 4096> block{};
    for (ssize_t got = 1; got != 0;) {
        got = ::read(file.get(), block.data(), block.size());
        if (got < 0) {
            return system_error(cat("read \"", path, "\""));
        }
        text.append(block.data(), static_cast<std::size_t>(got));
    }
    StateValues values;
    for (const auto& line : split(text, "\n")) {
        const auto equals = line.find('=');
        if (equals != std::string::npos) {
            values[line.substr(0, equals)] = line.substr(equals + 1);
        }
    }
    return values;
}

std::optional<FileVersion> version_of(const std::string& path)
{
    constexpr std::int64_t second = 1000000000;

    struct stat status {};

    if (::stat(path.c_str(), &status) != 0) {
        return std::nullopt;
    }
    return FileVersion{
        path, status.st_ino, status.st_mtim.tv_sec * second + status.st_mtim.tv_nsec};
}

namespace {

/// Until then a power cut may bring the file back that was there before.
Result<> sync_directory_of(const std::string& path)
{
    const auto directory = std::filesystem::path(path).parent_path().string();
    const Fd fd(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    return fd.valid() && ::fsync(fd.get()) == 0
               ? Result<>()
               : Result<>(system_error(cat("write \"", directory, "\" to the disk")));
}

/// On a file system without room: the blocks that the file has take the new text as well, if it
/// fits. Who reads meanwhile may see parts of both, so this is the last resort. Blank lines cover
/// the rest of a longer old text: with one call nobody is killed half way.
bool overwrite(const std::string& path, std::string text)
{
    constexpr std::size_t block = 512; // of st_blocks

    struct stat status {};

    const Fd fd(::open(path.c_str(), O_WRONLY | O_CLOEXEC));
    if (!fd.valid() || ::fstat(fd.get(), &status) != 0) {
        return false;
    }
    text.resize(std::max(text.size(), static_cast<std::size_t>(status.st_size)), '\n');
    return text.size() <= static_cast<std::size_t>(status.st_blocks) * block &&
           ::pwrite(fd.get(), text.data(), text.size(), 0) == static_cast<ssize_t>(text.size());
}

Result<> replace_state_file(
    const std::string& path, const StateValues& values, Lasting lasting, bool for_all)
{
    std::string text;
    for (const auto& [name, value] : values) {
        text += cat(name, "=", value.substr(0, value.find('\n')), "\n");
    }
    std::error_code ignored; // open() below reports what matters
    std::filesystem::create_directories(std::filesystem::path(path).parent_path(), ignored);
    const std::string temporary = cat(path, ".", ::getpid());
    const Fd fd(::open(temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
    if (!fd.valid() || (for_all && ::fchmod(fd.get(), 0644) != 0)) {
        return system_error(cat("create \"", temporary, "\""));
    }
    const auto written = ::write(fd.get(), text.data(), text.size());
    if (written >= 0 && written < static_cast<ssize_t>(text.size())) {
        errno = ENOSPC; // there was room for a part
    }
    if (written != static_cast<ssize_t>(text.size()) ||
        (lasting == Lasting::durable && ::fsync(fd.get()) != 0) ||
        ::rename(temporary.c_str(), path.c_str()) != 0) {
        const bool is_full = errno == ENOSPC;
        const auto failure = system_error(cat("write \"", path, "\""));
        ::unlink(temporary.c_str());
        return is_full && lasting != Lasting::durable && overwrite(path, text) ? Result<>()
                                                                               : Result<>(failure);
    }
    return lasting == Lasting::durable ? sync_directory_of(path) : Result<>();
}

} // namespace

Result<> write_state_file(const std::string& path, const StateValues& values, Lasting lasting)
{
    return replace_state_file(path, values, lasting, false);
}

Result<> write_public_state_file(const std::string& path, const StateValues& values)
{
    return replace_state_file(path, values, Lasting::until_reboot, true);
}

} // namespace mmm
