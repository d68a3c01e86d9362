// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Unguessable random strings, for passwords.
#pragma once

#include <sys/random.h>

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

namespace mmm {

/// Letters and digits only, so the password never needs quoting. 24 characters hold 142 bits.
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
            continue; // interrupted by a signal; so small a request never fails otherwise
        }
        for (const auto byte : bytes) {
            if (byte < limit && word.size() < length) {
                word += letters[byte % letters.size()];
            }
        }
    }
    return word;
}

/// Four groups of five characters, joined by dashes: about 115 bits. It passes the usual password
/// policies of servers, since it has at least three each of upper-case letters, lower-case letters,
/// digits and other characters. It needs no quoting.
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
