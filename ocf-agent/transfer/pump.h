// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Moves a copy between a program that makes or takes it and the connection to the other host.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/adapters/tls/stream.h"
#include "lib/tools/copies/local_server.h"

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

namespace mmm::transfer {

using copies::Stopped;

/// Writes a copy to an open file, or reads one from there until its end. Ends early, with an error,
/// when told to stop or when nobody is at the other end of the file.
using CopyWork = std::function<Result<>(int file, const Stopped& stopped)>;

/// So often a copy is begun: the server that is copied ends all sessions when it becomes the writer
/// or ceases to be it, and that of the copying tool with them.
constexpr int copy_tries = 3;

/// Sends what `produce` writes, at most so many bytes a second (0: as fast as it goes), and then
/// whether that was all. Begins again when the work has failed, once `is_ready` says so. Errors: of
/// the connection, or of the work.
Result<> send_copy(
    tls::Stream& stream,
    const CopyWork& produce,
    const std::function<bool()>& is_ready,
    std::uint64_t limit_rate,
    const Stopped& stopped);

/// Told about once a second: the bytes received so far, and what the other host waits for.
using OnProgress = std::function<void(std::uint64_t copied, const std::string& waits_for)>;

/// What a transfer ends with that stands still.
Error no_data(std::chrono::milliseconds stall);

struct ReceivedCopy {
    std::uint64_t bytes = 0;
    std::string failure = {}; ///< what the other host says of its own; then this is no copy
};

/// Hands what the other host sends to `consume`. Errors: timeout when for `stall` no data came; of
/// the connection, or of the work.
Result<ReceivedCopy> receive_copy(
    tls::Stream& stream,
    const CopyWork& consume,
    std::chrono::milliseconds stall,
    const Stopped& stopped,
    const OnProgress& on_progress);

} // namespace mmm::transfer
