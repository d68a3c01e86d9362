// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The rows of one query result. Plain values.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mmm::db {

/// Columns are found by name, so that servers may add some.
class Rows {
public:
    using Row = std::vector<std::optional<std::string>>;

    Rows() = default;

    /// Each row has one entry per column: a value, or nullopt for SQL NULL.
    Rows(std::vector<std::string> columns, std::vector<Row> rows)
        : columns_(std::move(columns))
        , rows_(std::move(rows))
    {
    }

    [[nodiscard]] std::size_t size() const { return rows_.size(); }

    [[nodiscard]] bool empty() const { return rows_.empty(); }

    [[nodiscard]] const std::vector<std::string>& columns() const { return columns_; }

    [[nodiscard]] const Row& at(std::size_t row) const { return rows_.at(row); }

    /// Returns the value, or nullopt for SQL NULL and for a column or row that is missing.
    [[nodiscard]] std::optional<std::string> value(std::size_t row, std::string_view column) const;

    /// Returns the value, or an empty string for NULL or a missing column. The reference is valid
    /// as long as the Rows object.
    [[nodiscard]] const std::string& text(std::size_t row, std::string_view column) const;

    /// text() of the first column, for results whose column name depends on the query.
    [[nodiscard]] const std::string& first_text(std::size_t row) const
    {
        return text(row, columns_.at(0));
    }

private:
    [[nodiscard]] const std::optional<std::string>&
    cell(std::size_t row, std::string_view column) const;

    std::vector<std::string> columns_;
    std::vector<Row> rows_;
};

} // namespace mmm::db
