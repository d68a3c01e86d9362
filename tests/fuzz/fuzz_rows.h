// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A fuzzer's text as the answer of a server.
#pragma once

#include "lib/base/text.h"
#include "lib/db/rows.h"

namespace mmm::fuzz {

/// Lines of words between tabs; the first line has the names. A word "NULL" is one.
inline db::Rows rows_of(std::string_view text)
{
    const auto lines = split(text, "\n");
    if (lines.empty()) {
        return {};
    }
    const auto columns = split(lines.front(), "\t");
    std::vector<db::Rows::Row> rows;
    for (std::size_t i = 1; i < lines.size(); ++i) {
        auto& row = rows.emplace_back();
        for (const auto& word : split(lines[i], "\t")) {
            row.push_back(word == "NULL" ? std::nullopt : std::optional(word));
        }
        row.resize(columns.size());
    }
    return {columns, std::move(rows)};
}

} // namespace mmm::fuzz
