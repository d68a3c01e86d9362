// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads bytes field by field. Pure.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string_view>

namespace mmm {

/// Reading past the end gives zeros and sets has_failed(). Numbers have at most eight bytes.
class ByteCursor {
public:
    explicit ByteCursor(std::string_view bytes)
        : rest_(bytes)
    {
    }

    std::string_view bytes(std::uint64_t size)
    {
        has_failed_ = has_failed_ || size > rest_.size();
        const auto taken = rest_.substr(0, std::min<std::uint64_t>(size, rest_.size()));
        rest_.remove_prefix(taken.size());
        return taken;
    }

    /// The lowest byte first.
    std::uint64_t little(std::size_t size)
    {
        const auto taken = bytes(size);
        std::uint64_t value = 0;
        for (auto byte = taken.rbegin(); byte != taken.rend(); ++byte) {
            value = value << 8U | static_cast<unsigned char>(*byte);
        }
        return value;
    }

    /// The highest byte first.
    std::uint64_t big(std::size_t size)
    {
        std::uint64_t value = 0;
        for (const char byte : bytes(size)) {
            value = value << 8U | static_cast<unsigned char>(byte);
        }
        return value;
    }

    /// The client protocol's "length-encoded integer".
    std::uint64_t packed()
    {
        const auto first = little(1);
        return first < 252 ? first : little(first == 252 ? 2 : (first == 253 ? 3 : 8));
    }

    [[nodiscard]] std::size_t left() const { return rest_.size(); }

    [[nodiscard]] bool has_failed() const { return has_failed_; }

private:
    std::string_view rest_;
    bool has_failed_ = false;
};

} // namespace mmm
