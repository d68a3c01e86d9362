// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Text to values: words, numbers, booleans. Pure.
#pragma once

#include <algorithm>
#include <charconv>
#include <concepts>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm {

constexpr std::string_view blanks = " \t\r\n";

inline std::string_view trim(std::string_view text, std::string_view characters = blanks)
{
    const auto goes = [characters](char character) {
        return std::ranges::contains(characters, character);
    };
    while (!text.empty() && goes(text.front())) {
        text.remove_prefix(1);
    }
    while (!text.empty() && goes(text.back())) {
        text.remove_suffix(1);
    }
    return text;
}

/// The non-empty pieces between any of the separator characters.
inline std::vector<std::string> split(std::string_view text, std::string_view separators = blanks)
{
    const auto separates = [separators](char character) {
        return std::ranges::contains(separators, character);
    };
    std::vector<std::string> words;
    auto end = text.begin();
    for (;;) {
        const auto begin = std::find_if_not(end, text.end(), separates);
        if (begin == text.end()) {
            return words;
        }
        end = std::find_if(begin, text.end(), separates);
        words.emplace_back(begin, end);
    }
}

/// Parses the whole text as a decimal number. Empty if a character is left over or on overflow.
template<std::integral Number>
std::optional<Number> parse_number(std::string_view text)
{
    Number value{};
    const auto* end = text.data() + text.size();
    const auto parsed = std::from_chars(text.data(), end, value);
    if (parsed.ec != std::errc{} || parsed.ptr != end) {
        return std::nullopt;
    }
    return value;
}

inline std::string to_lower(std::string_view text)
{
    std::string out(text);
    for (char& c : out) {
        c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    }
    return out;
}

inline bool contains(const std::vector<std::string>& list, std::string_view wanted)
{
    return std::ranges::contains(list, wanted);
}

/// The booleans that Pacemaker's own tools accept (crm_str_to_boolean).
inline std::optional<bool> parse_boolean(std::string_view text)
{
    const std::string lower = to_lower(text);
    const std::string_view word = lower;
    if (word == "true" || word == "on" || word == "yes" || word == "y" || word == "1") {
        return true;
    }
    if (word == "false" || word == "off" || word == "no" || word == "n" || word == "0") {
        return false;
    }
    return std::nullopt;
}

} // namespace mmm
