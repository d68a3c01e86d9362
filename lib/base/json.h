// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Writes JSON. Pure.
#pragma once

#include "lib/base/cat.h"

#include <concepts>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mmm {

/// A JSON string, with its quotation marks.
std::string json_text(std::string_view text);

/// A JSON value. Texts, numbers, bools, and optionals and vectors of these convert to it.
class Json {
public:
    using Members = std::vector<std::pair<std::string_view, Json>>;

    /// null
    Json() = default;

    // NOLINTBEGIN(google-explicit-constructor): {"name", value} is the point
    template<std::convertible_to<std::string_view> Text>
    Json(const Text& text)
        : text_(json_text(text))
    {
    }

    template<std::integral Number>
    Json(Number number)
    {
        if constexpr (std::same_as<Number, bool>) {
            text_ = number ? "true" : "false";
        } else {
            text_ = cat(number);
        }
    }

    template<typename Value>
    Json(const std::optional<Value>& value)
        : Json(value ? Json(*value) : Json())
    {
    }

    template<typename Value>
    Json(const std::vector<Value>& values)
        : Json(array(values, [](const Value& value) { return Json(value); }))
    {
    }

    // NOLINTEND(google-explicit-constructor)

    /// The members keep their order.
    static Json object(const Members& members);

    /// `to_json` is called with each element, in their order.
    template<typename Range, typename Function>
    static Json array(const Range& range, const Function& to_json)
    {
        Json all;
        all.text_ = "[";
        for (const auto& each : range) {
            all.append(Json(to_json(each)).text_);
        }
        all.text_ += "]";
        return all;
    }

    static Json text_or_null(std::string_view text) { return text.empty() ? Json() : Json(text); }

    /// {"a":1,"b":2}
    [[nodiscard]] std::string compact() const;

    /// compact() and a line break.
    [[nodiscard]] std::string line() const { return compact() + "\n"; }

    /// {"a": 1, "b": 2}
    [[nodiscard]] std::string spaced() const;

private:
    /// Adds an element to an array or object that is not closed yet.
    void append(std::string_view element);

    /// A line break stands wherever spaced() has a blank. No JSON string contains one.
    std::string text_ = "null";
};

} // namespace mmm
