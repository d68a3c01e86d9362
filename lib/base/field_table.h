// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Stores a value as named fields. One function lists the names and the members, and is called with
// a FieldWriter or a FieldReader. Pure.
//
//     void list_fields(auto& table, auto& window)
//     {
//         table.field("opened", window.opened);
//         table.field_if_set("flapping", window.flapping);
//     }
//
// A missing or empty field reads as 0, false or empty. A flag is written as "1" or "0".
#pragma once

#include "lib/base/text.h"

#include <algorithm>
#include <array>
#include <concepts>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

namespace mmm {

using FieldValues = std::map<std::string, std::string>;

/// For a member that is no text, number or flag, and has no to_text() and parse().
template<typename Print, typename Parse>
struct FieldFormat {
    Print print;
    Parse parse; ///< returns the value, or an optional that is empty for a damaged text
};

template<typename Print, typename Parse>
FieldFormat(Print, Parse) -> FieldFormat<Print, Parse>;

/// An enumeration as words, which stand in the order of its values.
template<typename Enumeration, std::size_t count>
constexpr auto as_words(const std::array<std::string_view, count>& words)
{
    return FieldFormat{
        [words](Enumeration value) { return words.at(static_cast<std::size_t>(value)); },
        [words](std::string_view word) {
            const auto found = std::ranges::find(words, word);
            return found == words.end()
                       ? std::nullopt
                       : std::optional(static_cast<Enumeration>(found - words.begin()));
        }};
}

class FieldWriter {
public:
    template<typename Value>
    void field(std::string_view name, const Value& value)
    {
        add(name, text_of(value));
    }

    template<typename Value, typename Format>
    void field(std::string_view name, const Value& value, const Format& format)
    {
        add(name, std::string(format.print(value)));
    }

    /// Leaves the field out if the value is 0, false or empty.
    template<typename Value, typename... Format>
    void field_if_set(std::string_view name, const Value& value, const Format&... format)
    {
        field(name, value, format...);
        if (fields_.back().second.empty() ||
            (std::is_integral_v<Value> && fields_.back().second == "0")) {
            fields_.pop_back();
        }
    }

    /// A field that a reader must find.
    template<typename Value>
    void required_field(std::string_view name, const Value& value)
    {
        field(name, value);
    }

    /// True if the fields of a part follow. A reader looks for the field `name` instead.
    static bool has(std::string_view /*name*/, bool is_there) { return is_there; }

    template<typename Part>
    static bool has(std::string_view /*name*/, const std::optional<Part>& part)
    {
        return part.has_value();
    }

    /// One field for each entry of a map.
    template<typename Map>
    void fields_with_prefix(std::string_view prefix, const Map& map)
    {
        for (const auto& [name, value] : map) {
            field(std::string(prefix) + name, value);
        }
    }

    [[nodiscard]] FieldValues values() const { return {fields_.begin(), fields_.end()}; }

    /// "a=1;b=2", in the order of the table.
    [[nodiscard]] std::string line() const;

private:
    template<typename Value>
    static std::string text_of(const Value& value)
    {
        if constexpr (std::same_as<Value, std::string>) {
            return value;
        } else if constexpr (std::same_as<Value, bool> || std::is_enum_v<Value>) {
            return std::to_string(static_cast<int>(value));
        } else if constexpr (std::integral<Value>) {
            return std::to_string(value);
        } else if constexpr (requires { value.has_value(); }) {
            return value ? text_of(*value) : std::string();
        } else {
            return value.to_text();
        }
    }

    void add(std::string_view name, std::string text);

    std::vector<std::pair<std::string, std::string>> fields_;
};

/// Has the functions of FieldWriter.
class FieldReader {
public:
    explicit FieldReader(const FieldValues& values);

    /// Reads FieldWriter::line(). The text must outlive the reader, as must the values above.
    explicit FieldReader(std::string_view line);

    template<typename Value>
    void field(std::string_view name, Value& value)
    {
        value = Value{};
        if (const auto text = text_of(name); !text.empty() && !read(text, value)) {
            damaged_.push_back(name);
        }
    }

    template<typename Value, typename Format>
    void field(std::string_view name, Value& value, const Format& format)
    {
        if (std::optional<Value> parsed = format.parse(text_of(name))) {
            value = *std::move(parsed);
        } else {
            damaged_.push_back(name);
        }
    }

    template<typename Value, typename... Format>
    void field_if_set(std::string_view name, Value& value, const Format&... format)
    {
        field(name, value, format...);
    }

    template<typename Value>
    void required_field(std::string_view name, Value& value)
    {
        if (text_of(name).empty()) {
            damaged_.push_back(name);
        }
        field(name, value);
    }

    [[nodiscard]] bool has(std::string_view name, bool /*is_there*/) const
    {
        return fields_.contains(name);
    }

    template<typename Part>
    bool has(std::string_view name, std::optional<Part>& part) const
    {
        part = fields_.contains(name) ? std::optional(Part{}) : std::nullopt;
        return part.has_value();
    }

    template<typename Map>
    void fields_with_prefix(std::string_view prefix, Map& map)
    {
        for (auto each = fields_.lower_bound(prefix);
             each != fields_.end() && each->first.starts_with(prefix);
             ++each) {
            field(each->first, map[std::string(each->first.substr(prefix.size()))]);
        }
    }

    /// Empty for a missing field.
    [[nodiscard]] std::string_view text_of(std::string_view name) const;

    /// The names of the fields that could not be read, in the order of the table.
    [[nodiscard]] const std::vector<std::string_view>& damaged() const { return damaged_; }

private:
    template<typename Value>
    static bool read(std::string_view text, Value& value)
    {
        if constexpr (std::same_as<Value, std::string>) {
            value = text;
            return true;
        } else if constexpr (std::same_as<Value, bool>) {
            value = text != "0";
            return true;
        } else if constexpr (std::integral<Value> || std::is_enum_v<Value>) {
            const auto number =
                parse_number<std::conditional_t<std::is_enum_v<Value>, int, Value>>(text);
            value = static_cast<Value>(number.value_or(0));
            return number.has_value();
        } else if constexpr (requires { value.has_value(); }) {
            typename Value::value_type inner{};
            value = read(text, inner) ? Value(std::move(inner)) : std::nullopt;
            return value.has_value();
        } else {
            auto parsed = Value::parse(text);
            if (!parsed) {
                return false;
            }
            value = *std::move(parsed);
            return true;
        }
    }

    std::map<std::string_view, std::string_view> fields_;
    std::vector<std::string_view> damaged_;
};

} // namespace mmm
