// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The rows of one answer of a simulated server. The names of its columns are literals, which need
// no copy.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mmm::db {

class Rows {
public:
    using Row = std::vector<std::optional<std::string>>;

    Rows() = default;

    Rows(std::vector<std::string_view> columns, std::vector<Row> rows)
        : columns_(std::move(columns))
        , rows_(std::move(rows))
    {
    }

    [[nodiscard]] std::size_t size() const { return rows_.size(); }

    [[nodiscard]] bool empty() const { return rows_.empty(); }

    [[nodiscard]] const std::optional<std::string>&
    value(std::size_t row, std::string_view column) const
    {
        if (row >= rows_.size()) {
            return no_value;
        }
        for (auto left = columns_.size(); left > 0; --left) {
            const auto at = next_column_;
            next_column_ = at + 1 < columns_.size() ? at + 1 : 0;
            const auto name = columns_[at];
            if (name.size() == column.size() && (name.data() == column.data() || name == column)) {
                return rows_[row][at];
            }
        }
        return no_value;
    }

    [[nodiscard]] const std::string& text(std::size_t row, std::string_view column) const
    {
        const auto& found = value(row, column);
        return found ? *found : no_text;
    }

private:
    static inline const std::optional<std::string> no_value;
    static inline const std::string no_text;

    std::vector<std::string_view> columns_;
    std::vector<Row> rows_;
    /// Where a search begins: the agent mostly reads the columns in their order.
    mutable std::size_t next_column_ = 0;
};

} // namespace mmm::db
