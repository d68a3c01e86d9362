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

    struct stat status{};

    if (::stat(path.c_str(), &status) != 0) {
        return std::nullopt;
    }
    return FileVersion{
        path, status.st_ino, status.st_mtim.tv_sec * second + status.st_mtim.tv_nsec};
}

namespace {

Result<>
replace_state_file(const std::string& path, const StateValues& values, mode_t mode, Lasting lasting)
{
    std::string text;
    for (const auto& [name, value] : values) {
        text += cat(name, "=", value.substr(0, value.find('\n')), "\n");
    }
    make_directory_of(path);
    return replace_file(path, text, mode, lasting);
}

} // namespace

Result<> write_state_file(const std::string& path, const StateValues& values, Lasting lasting)
{
    return replace_state_file(path, values, for_owner_only, lasting);
}

Result<>
write_public_state_file(const std::string& path, const StateValues& values, Lasting lasting)
{
    return replace_state_file(path, values, readable_by_all, lasting);
}

} // namespace mmm
