// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Sentences as values among those of text_fields.h. Pure.
#pragma once

#include "lib/base/percent_text.h"

#include <string>
#include <string_view>

namespace mmm {

/// Without what would end the field, and what the output of Pacemaker's tools has for its own.
inline std::string encode_field(std::string_view text)
{
    return percent_encode(text, [](char c) {
        constexpr std::string_view reserved = "%;=\"\\&<>";
        return static_cast<unsigned char>(c) < 0x20 || reserved.contains(c);
    });
}

inline std::string decode_field(std::string_view text)
{
    return percent_decode(text);
}

} // namespace mmm
