// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/saved_text.h"

#include <array>

namespace mmm {

namespace {

constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";

/// By its mark, or by the zero that comes with each character of ASCII.
bool is_utf16(std::string_view text)
{
    if (text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF")) {
        return true;
    }
    return text.size() >= 4 &&
           ((text[0] != '\0' && text[1] == '\0' && text[2] != '\0' && text[3] == '\0') ||
            (text[0] == '\0' && text[1] != '\0' && text[2] == '\0' && text[3] != '\0'));
}

struct LookAlike {
    std::string_view bytes; ///< in UTF-8
    std::string_view name;
};

constexpr std::array look_alikes{
    LookAlike{"\xC2\xA0", "a no-break space"},
    LookAlike{"\xE2\x80\x8B", "a zero-width space"},
    LookAlike{"\xE2\x80\xAF", "a narrow no-break space"},
    LookAlike{"\xE3\x80\x80", "a full-width space"},
    LookAlike{byte_order_mark, "a byte-order mark"},
    LookAlike{"\xE2\x80\x98", "a typographic quote"},
    LookAlike{"\xE2\x80\x99", "a typographic quote"},
    LookAlike{"\xE2\x80\x9C", "a typographic quote"},
    LookAlike{"\xE2\x80\x9D", "a typographic quote"},
    LookAlike{"\xE2\x80\x9E", "a typographic quote"},
    LookAlike{"\xE2\x80\x93", "a typographic dash"},
    LookAlike{"\xE2\x80\x94", "a typographic dash"},
    LookAlike{"\xEF\xBC\x8C", "a full-width comma"},
    LookAlike{"\xE3\x80\x81", "a full-width comma"},
};

} // namespace

Result<std::string> plain_text(std::string_view saved)
{
    if (is_utf16(saved)) {
        return Error{Errc::malformed_input, "it is saved as UTF-16; save it as UTF-8"};
    }
    if (saved.starts_with(byte_order_mark)) {
        saved.remove_prefix(byte_order_mark.size());
    }
    std::string text;
    text.reserve(saved.size());
    for (std::size_t i = 0; i < saved.size(); ++i) {
        if (saved[i] != '\r') {
            text += saved[i];
        } else if (i + 1 == saved.size() || saved[i + 1] != '\n') {
            text += '\n'; // of Mac OS before X
        }
    }
    return text;
}

std::string_view find_look_alike(std::string_view text)
{
    auto first = std::string_view::npos;
    std::string_view name;
    for (const auto& row : look_alikes) {
        if (const auto at = text.find(row.bytes); at < first) {
            first = at;
            name = row.name;
        }
    }
    return name;
}

} // namespace mmm
