// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/json.h"

#include "lib/base/foreign_text.h"

#include <algorithm>

namespace mmm {

std::string json_text(std::string_view text)
{
    constexpr std::string_view hexadecimal = "0123456789abcdef";
    std::string out = "\"";
    while (!text.empty()) {
        const auto character = first_character(text);
        if (character.size == 0) {
            out += '?';
        } else if (text.front() == '"' || text.front() == '\\') {
            out += {'\\', text.front()};
        } else if (character.is_printable()) {
            out += text.substr(0, character.size);
        } else {
            out += "\\u";
            for (const unsigned shift : {12U, 8U, 4U, 0U}) {
                out += hexadecimal[(character.code >> shift) & 0xfU];
            }
        }
        text.remove_prefix(std::max<std::size_t>(character.size, 1));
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
