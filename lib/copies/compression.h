// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A stream through a program that compresses it, or takes that back.
#pragma once

#include "lib/base/result.h"
#include "lib/copies/local_server.h"

#include <functional>
#include <string>

namespace mmm::copies {

/// Work with one end of a pipe.
using FileWork = std::function<Result<>(int file)>;

/// "zstd" where it is installed, else "gzip".
std::string best_compression();

/// Hands `work` a file to write to; what it writes gets into `output` compressed, or as it is when
/// `compression` is empty. Errors: those of the work, missing_software, tool_failed.
Result<> write_compressed(
    const std::string& compression, int output, const Stopped& stopped, const FileWork& work);

/// Hands `work` a file to read from: what is in `input`, decompressed.
Result<> read_compressed(
    const std::string& compression, int input, const Stopped& stopped, const FileWork& work);

} // namespace mmm::copies
