// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/foreign_text.h"

#include "lib/base/percent_text.h"

#include <algorithm>
#include <array>
#include <bit>

namespace mmm {

namespace {

constexpr std::size_t longest_character = 4;

bool continues_character(char byte)
{
    return (static_cast<unsigned char>(byte) & 0xc0U) == 0x80U;
}

bool is_outside_plain_ascii(char byte)
{
    return byte < ' ' || byte > '~';
}

std::string printable_but(std::string_view text, std::string_view kept)
{
    if (std::ranges::none_of(text, is_outside_plain_ascii)) {
        return std::string(text);
    }
    std::string out;
    while (!text.empty()) {
        const auto character = first_character(text);
        if (character.is_printable() || kept.contains(text.front())) {
            out += text.substr(0, character.size);
        } else {
            out += character.size == 0 ? '?' : ' ';
        }
        text.remove_prefix(std::max<std::size_t>(character.size, 1));
    }
    return out;
}

} // namespace

bool Utf8Character::is_printable() const
{
    const bool is_control = code < 0x20 || (code >= 0x7f && code < 0xa0);
    const bool breaks_or_turns_line =
        (code >= 0x2028 && code <= 0x202e) || (code >= 0x2066 && code <= 0x2069);
    return size != 0 && !is_control && !breaks_or_turns_line;
}

Utf8Character first_character(std::string_view text)
{
    if (text.empty()) {
        return {};
    }
    const auto first = static_cast<unsigned char>(text.front());
    const auto size = static_cast<std::size_t>(std::countl_one(first));
    if (size == 0) {
        return {first, 1};
    }
    if (size == 1 || size > std::min(longest_character, text.size())) {
        return {};
    }
    char32_t code = first & (0x7fU >> size);
    for (const char byte : text.substr(1, size - 1)) {
        if (!continues_character(byte)) {
            return {};
        }
        code = code << 6U | (static_cast<unsigned char>(byte) & 0x3fU);
    }
    constexpr std::array<char32_t, 3> least_by_size{0x80, 0x800, 0x10000};
    const bool is_valid =
        code >= least_by_size.at(size - 2) && code <= 0x10ffff && (code < 0xd800 || code > 0xdfff);
    return is_valid ? Utf8Character{code, size} : Utf8Character{};
}

std::string_view whole_characters(std::string_view text, std::size_t longest)
{
    while (longest > 0 && longest < text.size() && continues_character(text[longest])) {
        --longest;
    }
    return text.substr(0, longest);
}

std::string printable(std::string_view text)
{
    return printable_but(text, "");
}

std::string printable_lines(std::string_view text)
{
    return printable_but(text, "\n\t");
}

std::string encode_for_pacemaker(std::string_view text)
{
    return percent_encode(text, is_outside_plain_ascii);
}

std::string decode_from_pacemaker(std::string_view text)
{
    constexpr std::size_t encoded_byte = 3;
    std::string out;
    for (auto at = text.find('%'); at != std::string_view::npos; at = text.find('%')) {
        out += text.substr(0, at);
        text.remove_prefix(at);
        auto bytes = percent_decode(text.substr(0, longest_character * encoded_byte));
        bytes.resize(first_character(bytes).size);
        const bool is_encoded = bytes.size() > 1 && text.starts_with(encode_for_pacemaker(bytes));
        out += is_encoded ? bytes : "%";
        text.remove_prefix(is_encoded ? bytes.size() * encoded_byte : 1);
    }
    out += text;
    return out;
}

} // namespace mmm
