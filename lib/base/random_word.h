// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Words that nobody can guess, for passwords.
#pragma once

#include <sys/random.h>

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

namespace mmm {

/// Letters and digits only: such a password needs no quotes anywhere. 24 of them hold 142 bits.
inline std::string random_word(std::size_t length = 24)
{
    constexpr std::string_view letters =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    // Bytes above the last whole multiple would favour the first letters.
    constexpr unsigned limit = 256 / letters.size() * letters.size();
    std::string word;
    while (word.size() < length) {
        std::array<unsigned char, 64> bytes{};
        if (::getrandom(bytes.data(), bytes.size(), 0) != static_cast<ssize_t>(bytes.size())) {
            continue; // a signal came; so few bytes are always there otherwise
        }
        for (const auto byte : bytes) {
            if (byte < limit && word.size() < length) {
                word += letters[byte % letters.size()];
            }
        }
    }
    return word;
}

/// Four groups of five, with dashes: some 115 bits. The usual policies of servers take it, since it
/// has three of each: capitals, small letters, digits and other characters. It needs no quotes.
inline std::string random_password()
{
    for (;;) {
        auto word = random_word(20);
        const auto has_three = [&word](char first, char last) {
            return std::ranges::count_if(word, [=](char c) { return c >= first && c <= last; }) >=
                   3;
        };
        if (has_three('A', 'Z') && has_three('a', 'z') && has_three('0', '9')) {
            return word.insert(15, "-").insert(10, "-").insert(5, "-");
        }
    }
}

} // namespace mmm
