// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/json.h"

#include <algorithm>

namespace mmm {

std::string json_text(std::string_view text)
{
    constexpr std::string_view hexadecimal = "0123456789abcdef";
    std::string out = "\"";
    for (const char c : text) {
        const auto byte = static_cast<unsigned char>(c);
        if (c == '"' || c == '\\') {
            out += {'\\', c};
        } else if (byte < 0x20) {
            out += cat("\\u00", hexadecimal[byte >> 4U], hexadecimal[byte & 0xfU]);
        } else {
            out += c;
        }
    }
    return out + "\"";
}

Json Json::object(const Members& members)
{
    Json all;
    all.text_ = "{";
    for (const auto& [name, value] : members) {
        all.append(cat(json_text(name), ":\n", value.text_));
    }
    all.text_ += "}";
    return all;
}

std::string Json::compact() const
{
    auto text = text_;
    std::erase(text, '\n');
    return text;
}

std::string Json::spaced() const
{
    auto text = text_;
    std::ranges::replace(text, '\n', ' ');
    return text;
}

void Json::append(std::string_view element)
{
    text_ += text_.size() == 1 ? "" : ",\n";
    text_ += element;
}

} // namespace mmm
