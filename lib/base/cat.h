// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Builds messages out of strings and integers.
#pragma once

#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <type_traits>

namespace mmm {

/// One argument of cat(). It refers to the caller's text, so it must not outlive the call.
class TextPart {
public:
    explicit TextPart(std::string_view text)
        : text_(text)
    {
    }

    explicit TextPart(const char& letter)
        : text_(&letter, 1)
    {
    }

    template<std::integral Number>

        requires(!std::same_as<Number, char>)
    explicit TextPart(Number number)
        : number_(static_cast<std::uint64_t>(number))
        , kind_(std::is_signed_v<Number> ? Kind::signed_number : Kind::unsigned_number)
    {
    }

    /// Not a template and not inline, because thousands of messages call it.
    static std::string concatenate(std::initializer_list<TextPart> parts);

private:
    enum class Kind { text, signed_number, unsigned_number };

    std::string_view text_;
    std::uint64_t number_ = 0;
    Kind kind_ = Kind::text;
};

/// Joins strings, characters and integers into one string.
template<typename... Parts>
std::string cat(const Parts&... parts)
{
    return TextPart::concatenate({TextPart(parts)...});
}

/// Joins a range of strings with a separator between them.
template<typename Range>
std::string join(const Range& range, std::string_view separator)
{
    std::string out;
    bool first = true;
    for (const auto& element : range) {
        if (!first) {
            out += separator;
        }
        out += element;
        first = false;
    }
    return out;
}

} // namespace mmm
