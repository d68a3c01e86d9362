// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Percent-encoding: characters that a format reserves are written as %XX. Pure.
#pragma once

#include <algorithm>
#include <concepts>
#include <string>
#include <string_view>

namespace mmm {

constexpr std::string_view hexadecimal_digits = "0123456789ABCDEF";

/// Encodes each character for which `reserved` is true. It must be true for '%'.
std::string percent_encode(std::string_view text, const std::predicate<char> auto& reserved)
{
    if (std::ranges::none_of(text, reserved)) {
        return std::string(text);
    }
    std::string out;
    out.reserve(text.size());
    for (const char c : text) {
        if (reserved(c)) {
            const auto byte = static_cast<unsigned char>(c);
            out += {'%', hexadecimal_digits[byte >> 4U], hexadecimal_digits[byte & 0xfU]};
        } else {
            out += c;
        }
    }
    return out;
}

/// Text that was never encoded is left unchanged.
inline std::string percent_decode(std::string_view text)
{
    if (!text.contains('%')) {
        return std::string(text);
    }
    std::string out;
    out.reserve(text.size());
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] == '%' && i + 2 < text.size()) {
            const auto high = hexadecimal_digits.find(text[i + 1]);
            const auto low = hexadecimal_digits.find(text[i + 2]);
            if (high != std::string_view::npos && low != std::string_view::npos) {
                out += static_cast<char>(high * 16 + low);
                i += 2;
                continue;
            }
        }
        out += text[i];
    }
    return out;
}

} // namespace mmm
