// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Replaces a file atomically: a reader sees the old text or the new text, never a part.
#pragma once

#include "lib/base/result.h"

#include <sys/types.h>

#include <string>
#include <string_view>

namespace mmm {

/// Whether a file shall outlast a power cut. That takes some milliseconds.
enum class Lasting { until_reboot, durable };

constexpr mode_t for_owner_only = 0600;
constexpr mode_t readable_by_all = 0644;

/// Writes a temporary file, and renames it. The mode does not depend on the umask, and is never
/// wider, not for a moment. On a full file system a file of lines that need not be durable is
/// overwritten in place, if the text fits.
Result<> replace_file(const std::string& path, std::string_view text, mode_t mode, Lasting lasting);

/// Ignores errors: writing the file reports them.
void make_directory_of(const std::string& path);

} // namespace mmm
