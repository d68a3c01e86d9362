// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The value of one column in a row event. Pure. Layouts: MariaDB Knowledge Base, "Rows Event";
// MySQL's source documentation, "Table_map_event" and my_time.h.
#pragma once

#include "lib/base/byte_cursor.h"

#include <cstdint>
#include <optional>
#include <string>

namespace mmm::model {

/// A column as the log describes it: without name, sign or character set.
struct LoggedColumn {
    unsigned type = 0;
    unsigned detail = 0; ///< the table map's one or two bytes, the first of them lowest
};

struct Cell {
    enum class Kind : std::uint8_t {
        absent, ///< the log has left it out (binlog_row_image)
        null,
        integer, ///< `text` has its bytes, the lowest first
        literal, ///< `text` is a number, date or time as SQL writes it
        bytes,
        json ///< `text` is the document
    };

    Kind kind = Kind::absent;
    std::string text = {};

    bool operator==(const Cell&) const = default;
};

/// How many bytes of detail a table map has for a column of this type.
std::size_t detail_size(unsigned type);

/// Nothing for a type or a value that is not understood; the rest of the row is lost then.
std::optional<Cell> read_cell(const LoggedColumn& column, ByteCursor& row);

/// The shortest text that gives the same number again, and is read as a floating-point one.
/// Nothing for infinity and NaN.
std::optional<std::string> floating_text(double value);

/// A value of one of the types that MySQL keeps as they are in a JSON document, as SQL. Nothing
/// for a type that no SQL expression gives.
std::optional<std::string> typed_json_value(unsigned type, std::string_view bytes);

/// The number that has so many bytes, in two's complement.
std::int64_t signed_number(std::uint64_t bits, std::size_t size);

} // namespace mmm::model
