// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Applications choose the names of schemas, tables, events and users, and servers quote them. Here
// are the one filter for all such text that is shown, and its one encoding for Pacemaker. Pure.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace mmm {

struct Utf8Character {
    char32_t code = 0;
    std::size_t size = 0; ///< in bytes; 0 if the bytes are not UTF-8

    /// False for what steers a terminal, breaks a line or turns the direction of writing.
    [[nodiscard]] bool is_printable() const;
};

Utf8Character first_character(std::string_view text);

/// The beginning of a text: at most `longest` bytes, and no half character.
std::string_view whole_characters(std::string_view text, std::size_t longest);

/// One line of valid UTF-8. A character that is not printable becomes a space, and a byte that is
/// not UTF-8 a question mark.
std::string printable(std::string_view text);

/// Like printable(), but keeps line breaks and tabs.
std::string printable_lines(std::string_view text);

/// Writes every byte outside printable ASCII as %XX. Pacemaker 2.1.3 to 2.1.7 stop escaping XML at
/// such a byte, and its tools refuse it. '%' stays as it is: values with fields have encoded it
/// already, so their readers of any version also undo this encoding.
std::string encode_for_pacemaker(std::string_view text);

/// Restores the characters outside ASCII. Any other %XX is left to the reader of the value's
/// fields.
std::string decode_from_pacemaker(std::string_view text);

} // namespace mmm
