// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Names and texts in SQL. Pure.
#pragma once

#include <string>
#include <string_view>

namespace mmm::model {

inline std::string between_marks(std::string_view text, char mark)
{
    std::string quoted(1, mark);
    for (const char letter : text) {
        quoted.append(letter == mark ? 2 : 1, letter);
    }
    return quoted + mark;
}

inline std::string sql_name(std::string_view name)
{
    return between_marks(name, '`');
}

} // namespace mmm::model
