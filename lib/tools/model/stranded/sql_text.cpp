// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/stranded/sql_text.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"

#include <iconv.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <utility>

namespace mmm::model {
namespace {

/// The size of the readable character at the beginning of `bytes`; 0 if there is none.
std::size_t readable_size(std::string_view bytes)
{
    const auto character = first_character(bytes);
    return character.is_printable() && bytes.front() != '\\' ? character.size : 0;
}

/// Most character sets have the same name in the server and in iconv.
std::string iconv_name_of(const std::string& charset)
{
    constexpr std::array<std::pair<std::string_view, std::string_view>, 11> others{
        {{"latin1", "CP1252"},
         {"utf8mb4", "UTF-8"},
         {"utf8mb3", "UTF-8"},
         {"utf16", "UTF-16BE"},
         {"ucs2", "UTF-16BE"},
         {"utf32", "UTF-32BE"},
         {"eucjpms", "EUC-JP-MS"},
         {"koi8r", "KOI8-R"},
         {"koi8u", "KOI8-U"},
         {"macroman", "MACINTOSH"},
         {"macce", "MAC-CENTRALEUROPE"}}};
    const auto* found = std::ranges::find(others, charset, &decltype(others)::value_type::first);
    return found == others.end() ? charset : std::string(found->second);
}

/// The beginning of a text, for a comment. Empty if its character set is not known.
std::string gist_of(std::string_view bytes, const std::string& charset)
{
    constexpr std::size_t longest = 200;
    iconv_t converter = ::iconv_open("UTF-8", iconv_name_of(charset).c_str());
    if (std::bit_cast<std::intptr_t>(converter) == -1) {
        return {};
    }
    std::string input(bytes.substr(0, 4 * longest));
    std::string output(longest, '\0');
    char* from = input.data();
    char* to = output.data();
    auto from_left = input.size();
    auto to_left = output.size();
    ::iconv(converter, &from, &from_left, &to, &to_left); // ends at the first character that fails
    ::iconv_close(converter);

    std::string gist;
    for (std::string_view rest(output.data(), longest - to_left); !rest.empty();) {
        const auto size =
            rest.front() == '*' ? 0 : readable_size(rest); // "*/" would end the comment
        gist += size == 0 ? " " : rest.substr(0, size);
        rest.remove_prefix(std::max<std::size_t>(size, 1));
    }
    return from_left == 0 && input.size() == bytes.size() ? gist : gist + "...";
}

std::string hexadecimal_literal(std::string_view bytes)
{
    constexpr std::string_view digits = "0123456789ABCDEF";
    std::string text = "X'";
    for (const char each : bytes) {
        const auto byte = static_cast<unsigned char>(each);
        text += {digits[byte >> 4U], digits[byte & 0xfU]};
    }
    return text + "'";
}

} // namespace

bool is_readable_text(std::string_view bytes)
{
    while (!bytes.empty() && readable_size(bytes) > 0) {
        bytes.remove_prefix(readable_size(bytes));
    }
    return bytes.empty();
}

std::string string_literal(std::string_view bytes, const std::string& charset)
{
    const bool is_ascii =
        std::ranges::all_of(bytes, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
    const bool keeps_ascii = charset.empty() || charset == "latin1" || charset == "ascii";
    if ((charset.starts_with("utf8") || (keeps_ascii && is_ascii)) && is_readable_text(bytes)) {
        return between_marks(bytes, '\'');
    }
    if (charset.empty()) {
        return hexadecimal_literal(bytes);
    }
    const auto gist = gist_of(bytes, charset);
    return cat(
        "_",
        charset,
        " ",
        hexadecimal_literal(bytes),
        gist.empty() ? "" : cat(" /* ", gist, " */"));
}

} // namespace mmm::model
