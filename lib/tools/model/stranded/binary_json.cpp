// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/stranded/binary_json.h"

#include "lib/base/cat.h"
#include "lib/base/json.h"
#include "lib/tools/model/stranded/cell_values.h"
#include "lib/tools/model/stranded/sql_text.h"

#include <bit>

namespace mmm::model {

namespace {

class BinaryJson {
public:
    /// Offsets can point at the same bytes again and again, so the text has a limit.
    explicit BinaryJson(std::size_t size)
        : longest_(16 * size + 64)
    {
    }

    // NOLINTNEXTLINE(misc-no-recursion): as deep as a server lets documents be
    bool add(std::uint64_t type, std::string_view bytes, int depth)
    {
        constexpr int deepest = 101;
        if (depth > deepest || text.size() > longest_) {
            return false;
        }
        if (type <= large_array) {
            return add_container(type, bytes, depth);
        }
        ByteCursor value(bytes);
        return add_scalar(type, value) && !value.has_failed();
    }

    std::string text;
    std::string expression;
    bool is_text_exact = true;

private:
    enum Type : unsigned {
        small_object,
        large_object,
        small_array,
        large_array,
        word,
        int16,
        uint16,
        int32,
        uint32,
        int64,
        uint64,
        floating,
        string,
        opaque = 15
    };

    void write(std::string_view as_text, std::string_view as_expression)
    {
        text += as_text;
        expression += as_expression;
    }

    /// For a value that only the expression has.
    bool write_typed(const std::optional<std::string>& as_expression)
    {
        is_text_exact = false;
        write(as_expression.value_or(""), as_expression.value_or(""));
        return as_expression.has_value();
    }

    void write_string(
        std::string_view characters,
        std::string_view in_text = "",
        std::string_view in_expression = "")
    {
        write(
            cat(json_text(characters), in_text),
            cat(string_literal(characters, "utf8mb4"), in_expression));
    }

    bool add_scalar(std::uint64_t type, ByteCursor& value)
    {
        if (type == word) {
            const auto which = value.little(1);
            const auto* name = which == 0 ? "null" : (which == 1 ? "true" : "false");
            write(name, cat("CAST('", name, "' AS JSON)"));
        } else if (type <= uint64) {
            const auto size = std::size_t{2} << ((type - int16) / 2);
            const auto bits = value.little(size);
            if ((type - int16) % 2 != 0) {
                return write_typed(cat("CAST(", bits, " AS UNSIGNED)"));
            }
            const auto number = cat(signed_number(bits, size));
            write(number, cat("CAST(", number, " AS SIGNED)"));
        } else if (type == floating) { // MySQL's JSON parser may change the last bit
            return write_typed(floating_text(std::bit_cast<double>(value.little(8))));
        } else if (type == string) {
            write_string(value.bytes(string_length(value)));
        } else if (type == opaque) {
            const auto inner = static_cast<unsigned>(value.little(1));
            return write_typed(typed_json_value(inner, value.bytes(string_length(value))));
        }
        return type <= string;
    }

    /// Seven bits in each byte; the eighth says that more follow.
    static std::uint64_t string_length(ByteCursor& value)
    {
        std::uint64_t length = 0;
        for (unsigned shift = 0; shift < 35; shift += 7) {
            const auto byte = value.little(1);
            length |= (byte & 0x7fU) << shift;
            if (byte < 0x80) {
                break;
            }
        }
        return length;
    }

    // NOLINTNEXTLINE(misc-no-recursion): see add()
    bool add_container(std::uint64_t type, std::string_view bytes, int depth)
    {
        const bool is_object = type <= large_object;
        const std::size_t width = type == large_object || type == large_array ? 4 : 2;
        const auto from = [&](std::uint64_t offset) {
            return bytes.substr(std::min<std::uint64_t>(offset, bytes.size()));
        };
        ByteCursor entries(bytes);
        const auto count = entries.little(width);
        entries.bytes(width);
        ByteCursor keys(entries.bytes(is_object ? count * (width + 2) : 0));
        write(is_object ? "{" : "[", is_object ? "JSON_OBJECT(" : "JSON_ARRAY(");
        for (std::uint64_t i = 0; i < count; ++i) {
            write(i == 0 ? "" : ",", i == 0 ? "" : ", ");
            if (is_object) {
                const auto key = from(keys.little(width));
                write_string(key.substr(0, keys.little(2)), ":", ", ");
            }
            const auto inner = entries.little(1);
            const auto entry = entries.bytes(width);
            const bool is_inline = inner >= word && inner <= (width == 4 ? uint32 : uint16);
            if (entries.has_failed() ||
                !add(inner, is_inline ? entry : from(ByteCursor(entry).little(width)), depth + 1)) {
                return false;
            }
        }
        write(is_object ? "}" : "]", ")");
        return !entries.has_failed();
    }

    std::size_t longest_;
};

} // namespace

std::optional<Cell> json_cell(std::string_view bytes)
{
    if (bytes.empty()) {
        return Cell{Cell::Kind::json, "null"};
    }
    BinaryJson document(bytes.size());
    if (!document.add(static_cast<unsigned char>(bytes.front()), bytes.substr(1), 0)) {
        return std::nullopt;
    }
    return document.is_text_exact
               ? Cell{Cell::Kind::json, std::move(document.text)}
               : Cell{Cell::Kind::literal, cat("CAST(", document.expression, " AS JSON)")};
}

} // namespace mmm::model
