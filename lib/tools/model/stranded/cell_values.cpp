// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/stranded/cell_values.h"

#include "lib/base/cat.h"
#include "lib/tools/model/stranded/binary_json.h"
#include "lib/tools/model/stranded/sql_text.h"

#include <array>
#include <bit>
#include <charconv>
#include <chrono>
#include <cmath>

namespace mmm::model {

namespace {

enum LoggedType : unsigned {
    logged_tiny = 1,
    logged_short = 2,
    logged_long = 3,
    logged_float = 4,
    logged_double = 5,
    logged_longlong = 8,
    logged_int24 = 9,
    logged_date = 10,
    logged_year = 13,
    logged_varchar = 15,
    logged_bit = 16,
    logged_timestamp = 17,
    logged_datetime = 18,
    logged_time = 19,
    logged_compressed_blob = 140,
    logged_compressed_varchar = 141,
    logged_vector = 242,
    logged_json = 245,
    logged_decimal = 246,
    logged_enum = 247,
    logged_set = 248,
    logged_blob = 252,
    logged_string = 254,
    logged_geometry = 255
};

constexpr unsigned finest_fraction = 6;

std::optional<Cell> literal_cell(std::optional<std::string> text)
{
    return text ? std::optional(Cell{Cell::Kind::literal, std::move(*text)}) : std::nullopt;
}

std::string with_zeros(std::uint64_t number, std::size_t width)
{
    const auto text = cat(number);
    return cat(std::string(width - std::min(width, text.size()), '0'), text);
}

std::string day_text(std::uint64_t year, std::uint64_t month, std::uint64_t day)
{
    return cat(with_zeros(year, 4), "-", with_zeros(month, 2), "-", with_zeros(day, 2));
}

std::string clock_text(std::uint64_t hour, std::uint64_t minute, std::uint64_t second)
{
    return cat(with_zeros(hour, 2), ":", with_zeros(minute, 2), ":", with_zeros(second, 2));
}

/// A byte has two digits.
std::string fraction_text(std::uint64_t fraction, std::size_t size)
{
    return size == 0 ? "" : cat(".", with_zeros(fraction, 2 * size));
}

/// In UTC.
std::string timestamp_text(ByteCursor& row, std::size_t fraction_size)
{
    constexpr std::uint64_t day = 86400;
    const auto seconds = row.big(4);
    const auto fraction = row.big(fraction_size);
    if (seconds == 0 && fraction == 0) {
        return "'0000-00-00 00:00:00'";
    }
    const std::chrono::year_month_day date{
        std::chrono::sys_days(std::chrono::days(static_cast<int>(seconds / day)))};
    return cat(
        "'",
        day_text(
            static_cast<unsigned>(static_cast<int>(date.year())),
            static_cast<unsigned>(date.month()),
            static_cast<unsigned>(date.day())),
        " ",
        clock_text(seconds % day / 3600, seconds / 60 % 60, seconds % 60),
        fraction_text(fraction, fraction_size),
        "'");
}

std::string datetime_text(ByteCursor& row, std::size_t fraction_size)
{
    const auto bits = row.big(5);
    const auto months = bits >> 22U & 0x1ffffU;
    return cat(
        "'",
        day_text(months / 13, months % 13, bits >> 17U & 31U),
        " ",
        clock_text(bits >> 12U & 31U, bits >> 6U & 63U, bits & 63U),
        fraction_text(row.big(fraction_size), fraction_size),
        "'");
}

/// Clock and fraction are one number, from which a half of its range is to be taken.
std::string time_text(ByteCursor& row, std::size_t fraction_size)
{
    const auto shift = 8 * fraction_size;
    const auto zero = std::uint64_t{0x800000} << shift;
    const auto stored = row.big(3 + fraction_size);
    const auto amount = stored < zero ? zero - stored : stored - zero;
    const auto clock = amount >> shift;
    return cat(
        stored < zero ? "'-" : "'",
        clock_text(clock >> 12U & 0x3ffU, clock >> 6U & 63U, clock & 63U),
        fraction_text(amount - (clock << shift), fraction_size),
        "'");
}

/// Nine digits in four bytes, and the odd digits at both ends in as few as they need.
std::optional<std::string> decimal_text(ByteCursor& row, unsigned precision, unsigned scale)
{
    constexpr unsigned group = 9;
    constexpr std::array<std::size_t, group + 1> sizes{0, 1, 1, 2, 2, 3, 3, 4, 4, 4};
    if (precision == 0 || scale > precision) {
        return std::nullopt;
    }
    const auto size_of = [&](unsigned digits) {
        return std::size_t{digits / group} * 4 + sizes.at(digits % group);
    };
    const auto whole = precision - scale;
    std::string stored(row.bytes(size_of(whole) + size_of(scale)));
    if (row.has_failed()) {
        return std::nullopt;
    }
    const bool is_negative = (static_cast<unsigned char>(stored.front()) & 0x80U) == 0;
    stored.front() = static_cast<char>(static_cast<unsigned char>(stored.front()) ^ 0x80U);
    for (char& byte : stored) {
        byte = is_negative ? static_cast<char>(~byte) : byte;
    }
    ByteCursor groups(stored);
    const auto digits = [&](unsigned count) {
        return count == 0 ? "" : with_zeros(groups.big(sizes.at(count)), count);
    };
    auto text = cat("0", digits(whole % group));
    for (unsigned i = 0; i < whole / group; ++i) {
        text += digits(group);
    }
    text.erase(0, std::min(text.find_first_not_of('0'), text.size() - 1));
    text += scale == 0 ? "" : ".";
    for (unsigned i = 0; i < scale / group; ++i) {
        text += digits(group);
    }
    return cat(is_negative ? "-" : "", text, digits(scale % group));
}

Cell counted_bytes(ByteCursor& row, std::size_t length_size)
{
    return {Cell::Kind::bytes, std::string(row.bytes(row.little(length_size)))};
}

/// CHAR, BINARY, ENUM and SET share a type. The true one has two bits of the length in it.
Cell fixed_string(ByteCursor& row, unsigned detail)
{
    const auto type = detail & 0xffU;
    const auto length = (detail >> 8U) | (((type & 0x30U) ^ 0x30U) << 4U);
    if (type == logged_enum || type == logged_set) {
        return {Cell::Kind::literal, cat(row.little(length))};
    }
    return counted_bytes(row, length > 0xff ? 2 : 1);
}

std::optional<Cell> temporal_cell(const LoggedColumn& column, ByteCursor& row)
{
    if (column.detail > finest_fraction) {
        return std::nullopt;
    }
    const auto read = column.type == logged_timestamp
                          ? timestamp_text
                          : (column.type == logged_datetime ? datetime_text : time_text);
    return literal_cell(read(row, (column.detail + 1) / 2));
}

} // namespace

std::size_t detail_size(unsigned type)
{
    switch (type) {
    case logged_float:
    case logged_double:
    case logged_timestamp:
    case logged_datetime:
    case logged_time:
    case logged_compressed_blob:
    case logged_vector:
    case logged_json:
    case logged_blob:
    case logged_geometry:
        return 1;
    case logged_varchar:
    case logged_bit:
    case logged_compressed_varchar:
    case logged_decimal:
    case logged_string:
        return 2;
    default:
        return 0;
    }
}

std::optional<Cell> read_cell(const LoggedColumn& column, ByteCursor& row)
{
    const auto integer = [&](std::size_t size) {
        return Cell{Cell::Kind::integer, std::string(row.bytes(size))};
    };
    const auto low = column.detail & 0xffU;
    const auto high = column.detail >> 8U;
    switch (column.type) {
    case logged_tiny:
        return integer(1);
    case logged_short:
        return integer(2);
    case logged_int24:
        return integer(3);
    case logged_long:
        return integer(4);
    case logged_longlong:
        return integer(8);
    case logged_float:
        return literal_cell(floating_text(
            static_cast<double>(std::bit_cast<float>(static_cast<std::uint32_t>(row.little(4))))));
    case logged_double:
        return literal_cell(floating_text(std::bit_cast<double>(row.little(8))));
    case logged_decimal:
        return literal_cell(decimal_text(row, low, high));
    case logged_bit:
        return literal_cell(cat(row.big(high + (low == 0 ? 0 : 1))));
    case logged_year: {
        const auto year = row.little(1);
        return literal_cell(cat(year == 0 ? 0 : 1900 + year));
    }
    case logged_date: {
        const auto bits = row.little(3);
        return literal_cell(cat("'", day_text(bits >> 9U, bits >> 5U & 15U, bits & 31U), "'"));
    }
    case logged_timestamp:
    case logged_datetime:
    case logged_time:
        return temporal_cell(column, row);
    case logged_varchar:
        return counted_bytes(row, column.detail > 0xff ? 2 : 1);
    case logged_string:
        return fixed_string(row, column.detail);
    case logged_blob:
    case logged_geometry:
        return counted_bytes(row, low);
    case logged_json:
        return json_cell(counted_bytes(row, low).text);
    default:
        return std::nullopt;
    }
}

std::optional<std::string> typed_json_value(unsigned type, std::string_view bytes)
{
    enum Temporal : unsigned { timestamp = 7, date = 10, time = 11, datetime = 12 };

    ByteCursor value(bytes);
    if (type == logged_varchar) {
        return cat("CAST(", string_literal(bytes, ""), " AS BINARY)");
    }
    if (type == logged_decimal) {
        const auto precision = static_cast<unsigned>(value.little(1));
        const auto scale = static_cast<unsigned>(value.little(1));
        const auto number = decimal_text(value, precision, scale);
        return number ? std::optional(cat("CAST(", *number, " AS DECIMAL(65, ", scale, "))"))
                      : std::nullopt;
    }
    const auto bits = value.little(8);
    const bool is_negative = bits >> 63U != 0;
    const auto amount = is_negative ? ~bits + 1 : bits;
    const auto seconds = amount >> 24U;
    const auto months = seconds >> 22U;
    const auto day = day_text(months / 13, months % 13, seconds >> 17U & 31U);
    const auto clock =
        cat(clock_text(seconds >> 12U & 31U, seconds >> 6U & 63U, seconds & 63U),
            fraction_text(amount & 0xffffffU, 3));
    switch (value.has_failed() ? 0 : type) {
    case date:
        return cat("CAST('", day, "' AS DATE)");
    case time: // from an expression MySQL 8.0 puts only five bits of the hours into a document
        return seconds >> 17U == 0
                   ? std::optional(cat("CAST('", is_negative ? "-" : "", clock, "' AS TIME(6))"))
                   : std::nullopt;
    case timestamp: // to MySQL's JSON functions the same as a DATETIME
    case datetime:
        return cat("CAST('", day, " ", clock, "' AS DATETIME(6))");
    default:
        return std::nullopt;
    }
}

std::optional<std::string> floating_text(double value)
{
    if (!std::isfinite(value)) {
        return std::nullopt;
    }
    std::array<char, 32> buffer{};
    const auto end =
        std::to_chars(buffer.begin(), buffer.end(), value, std::chars_format::scientific);
    return std::string(buffer.begin(), end.ptr);
}

std::int64_t signed_number(std::uint64_t bits, std::size_t size)
{
    const auto unused = 64 - 8 * std::clamp<std::size_t>(size, 1, 8);
    return static_cast<std::int64_t>(bits << unused) >> unused;
}

} // namespace mmm::model
