// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/stranded/binary_json.h"

#include "lib/base/cat.h"
#include "lib/base/json.h"
#include "lib/tools/model/stranded/cell_values.h"

#include <bit>

namespace mmm::model {

namespace {

class BinaryJson {
public:
    /// Offsets can point at the same bytes again and again, so the text has a limit.
    explicit BinaryJson(std::size_t size)
        : longest_(8 * size + 64)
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
        string
    };

    bool add_scalar(std::uint64_t type, ByteCursor& value)
    {
        if (type == word) {
            const auto which = value.little(1);
            text += which == 0 ? "null" : (which == 1 ? "true" : "false");
        } else if (type <= uint64) {
            const auto size = std::size_t{2} << ((type - int16) / 2);
            const auto bits = value.little(size);
            text += (type - int16) % 2 == 0 ? cat(signed_number(bits, size)) : cat(bits);
        } else if (type == floating) {
            const auto number = floating_text(std::bit_cast<double>(value.little(8)));
            text += number.value_or("");
            return number.has_value();
        } else if (type == string) {
            text += json_text(value.bytes(string_length(value)));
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
        text += is_object ? "{" : "[";
        for (std::uint64_t i = 0; i < count; ++i) {
            text += i == 0 ? "" : ",";
            if (is_object) {
                const auto key = from(keys.little(width));
                text += cat(json_text(key.substr(0, keys.little(2))), ":");
            }
            const auto inner = entries.little(1);
            const auto entry = entries.bytes(width);
            const bool is_inline = inner >= word && inner <= (width == 4 ? uint32 : uint16);
            if (entries.has_failed() ||
                !add(inner, is_inline ? entry : from(ByteCursor(entry).little(width)), depth + 1)) {
                return false;
            }
        }
        text += is_object ? "}" : "]";
        return !entries.has_failed();
    }

    std::size_t longest_;
};

} // namespace

std::optional<std::string> binary_json_text(std::string_view bytes)
{
    if (bytes.empty()) {
        return "null";
    }
    BinaryJson document(bytes.size());
    return document.add(static_cast<unsigned char>(bytes.front()), bytes.substr(1), 0)
               ? std::optional(std::move(document.text))
               : std::nullopt;
}

} // namespace mmm::model
