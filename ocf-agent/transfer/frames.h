// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What goes over the connection of a transfer: the bytes of a copy in frames, so that the receiver
// knows an end from an interruption, and a slow copy from a dead host.
#pragma once

#include "lib/base/result.h"
#include "lib/base/state_file.h"
#include "lib/tools/adapters/tls/stream.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::transfer {

enum class FrameKind : std::uint8_t {
    facts = 'F', ///< "name=value" lines on the copy
    data = 'D',
    alive = 'A',   ///< nothing to send yet; the text says what is waited for
    failure = 'E', ///< the copy has failed, and why
    end = 'Z',     ///< the copy is complete; "name=value" lines
};

struct Frame {
    FrameKind kind = FrameKind::alive;
    std::vector<std::byte> content;

    [[nodiscard]] std::string text() const;
};

/// More than a frame may hold.
constexpr std::size_t largest_frame = 1U << 20U;

/// Kind, and the size of the content, most significant byte first.
constexpr std::size_t head_size = 5;
using Head = std::array<std::byte, head_size>;

/// Gives `frame` the kind and the size that the head names. Errors: malformed_input.
Result<> prepare_frame(const Head& head, Frame& frame);

Result<> send_frame(tls::Stream& stream, FrameKind kind, std::span<const std::byte> content);
Result<> send_text(tls::Stream& stream, FrameKind kind, std::string_view text);

/// Waits for the next frame and puts it into `frame`, whose memory is used again. Errors: those of
/// the stream; malformed_input for anything but a frame.
Result<> receive_frame(tls::Stream& stream, Frame& frame);

/// "name=value" lines, and back.
std::string lines_of(const StateValues& values);
StateValues values_in(std::string_view lines);

} // namespace mmm::transfer
