// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/frames.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <array>

namespace mmm::transfer {

namespace {

constexpr unsigned bits_a_byte = 8;

Head head_of(FrameKind kind, std::size_t size)
{
    Head head{static_cast<std::byte>(kind)};
    for (std::size_t i = 1; i < head_size; ++i) {
        head.at(i) = static_cast<std::byte>(size >> ((head_size - 1 - i) * bits_a_byte));
    }
    return head;
}

std::size_t size_in(const Head& head)
{
    std::size_t size = 0;
    for (std::size_t i = 1; i < head_size; ++i) {
        size = size << bits_a_byte | std::to_integer<std::size_t>(head.at(i));
    }
    return size;
}

bool is_known(std::byte kind)
{
    constexpr std::string_view kinds = "FDAEZ";
    return kinds.contains(static_cast<char>(kind));
}

} // namespace

std::string Frame::text() const
{
    return {reinterpret_cast<const char*>(content.data()), content.size()};
}

Result<> send_frame(tls::Stream& stream, FrameKind kind, std::span<const std::byte> content)
{
    RETURN_IF_ERROR(stream.queue(head_of(kind, content.size())));
    return stream.write(content);
}

Result<> send_text(tls::Stream& stream, FrameKind kind, std::string_view text)
{
    return send_frame(stream, kind, std::as_bytes(std::span(text.data(), text.size())));
}

Result<> prepare_frame(const Head& head, Frame& frame)
{
    const auto size = size_in(head);
    if (!is_known(head.front()) || size > largest_frame) {
        return Error{
            Errc::malformed_input,
            "the other host sent data that is not part of the transfer protocol"};
    }
    frame.kind = static_cast<FrameKind>(head.front());
    frame.content.resize(size);
    return {};
}

Result<> receive_frame(tls::Stream& stream, Frame& frame)
{
    Head head{};
    auto got = stream.read_all(head);
    if (got) {
        got = prepare_frame(head, frame);
    }
    RETURN_IF_ERROR(got);
    return stream.read_all(frame.content);
}

std::string lines_of(const StateValues& values)
{
    std::string lines;
    for (const auto& [name, value] : values) {
        lines += cat(name, "=", value.substr(0, value.find('\n')), "\n");
    }
    return lines;
}

StateValues values_in(std::string_view lines)
{
    StateValues values;
    for (const auto& line : split(lines, "\n")) {
        const auto equals = line.find('=');
        if (equals != std::string::npos) {
            values[line.substr(0, equals)] = line.substr(equals + 1);
        }
    }
    return values;
}

} // namespace mmm::transfer
