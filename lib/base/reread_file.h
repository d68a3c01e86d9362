// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A file in /proc that is read repeatedly. It stays open, since opening costs more than reading.
#pragma once

#include "lib/base/fd.h"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <string>
#include <string_view>

namespace mmm {

class RereadFile {
public:
    /// If the file does not exist, text() is empty.
    explicit RereadFile(const std::string& path)
        : file_(::open(path.c_str(), O_RDONLY | O_CLOEXEC))
    {
    }

    /// Returns the current content, up to 8 KiB, valid until the next call. Empty if the file
    /// cannot be read, for example because its process has ended.
    std::string_view text()
    {
        const auto got = ::pread(file_.get(), buffer_.data(), buffer_.size(), 0);
        return {buffer_.data(), got > 0 ? static_cast<std::size_t>(got) : 0};
    }

private:
    Fd file_;
    std::array<char, 8192> buffer_{};
};

} // namespace mmm
