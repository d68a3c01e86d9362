// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/wrapped_text.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// The bytes that continue a character of UTF-8 take no column.
std::size_t columns_of_word(std::string_view word)
{
    return static_cast<std::size_t>(std::ranges::count_if(
        word, [](char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) != 0x80U; }));
}

std::string wrap_one_line(std::string_view line, std::size_t width, std::size_t indent)
{
    std::string wrapped;
    std::size_t column = 0;
    while (!line.empty()) {
        auto gap = std::min(line.find_first_not_of(' '), line.size());
        const auto end = std::min(line.find(' ', gap), line.size());
        const auto word = line.substr(gap, end - gap);
        const auto columns = columns_of_word(word);
        // A break at or before the indent would gain no room.
        if (!word.empty() && column > indent && column + gap + columns > width) {
            wrapped += '\n';
            column = 0;
            gap = indent;
        }
        wrapped.append(gap, ' ').append(word);
        column += gap + columns;
        line.remove_prefix(end);
    }
    return wrapped;
}

} // namespace

std::string wrap_text(std::string_view text, std::size_t width, std::size_t indent)
{
    if (width == 0) {
        return std::string(text);
    }
    std::string wrapped;
    for (auto end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
        wrapped += wrap_one_line(text.substr(0, end), width, indent);
        wrapped += '\n';
        text.remove_prefix(end + 1);
    }
    return wrapped + wrap_one_line(text, width, indent);
}

} // namespace mmm::model
