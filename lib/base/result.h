// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Failure as a value.
#pragma once

#include <expected>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

namespace mmm {

/// Kinds of failure. Only ocf-agent/runtime/exit_code.h knows which OCF code belongs to each.
enum class Errc {
    bad_parameter,    ///< wrong wherever it is used: a value no host could accept
    bad_on_this_host, ///< unusable here, another host may accept it
    missing_software, ///< a program that is needed is not installed here
    no_permission,    ///< the operating system refused
    unsupported,      ///< asked for something that does not exist in this version
    unreachable,      ///< no connection
    timeout,          ///< the deadline passed
    access_denied,    ///< the server refused the account
    query_failed,     ///< the server refused a statement
    tool_failed,      ///< a program that was called failed
    malformed_input,  ///< input that cannot be understood
    conflict,         ///< somebody else holds what was asked for
    refused,          ///< it could be done, but not safely
    internal          ///< a broken assumption of our own
};

/// A failure: its kind and one line, lower-case, without a full stop and without secrets.
struct Error {
    Errc code = Errc::internal;
    std::string message;
    unsigned number = 0; ///< of a database server or its client library; 0 for other errors

    /// Puts what was being done in front: "<what>: <message>".
    [[nodiscard]] Error during(std::string_view what) &&
    {
        return Error{code, std::string(what) + ": " + message, number};
    }
};

/// The value of an operation, or why there is none. Unlike std::expected it is made from an Error
/// as from a value, and it throws when a missing value is used, which a daemon survives.
template<typename T = std::monostate>
class [[nodiscard]] Result : public std::expected<T, Error> {
public:
    Result() = default;

    Result(T value) // NOLINT(google-explicit-constructor): "return value;" is the point
        : std::expected<T, Error>(std::in_place, std::move(value))
    {
    }

    Result(Error error) // NOLINT(google-explicit-constructor): "return Error{...};" is the point
        : std::expected<T, Error>(std::unexpect, std::move(error))
    {
    }

    template<typename Self>
    auto&& operator*(this Self&& self)
    {
        return std::forward<Self>(self).value();
    }

    auto* operator->(this auto&& self) { return &self.value(); }
};

} // namespace mmm

/// Returns the error of a Result from the calling function, which goes on if there is no error. A
/// lambda that uses this must name its return type.
#define RETURN_IF_ERROR(...)                                                                       \
    do {                                                                                           \
        if (const auto& checked_result = (__VA_ARGS__); !checked_result) {                         \
            return checked_result.error();                                                         \
        }                                                                                          \
    } while (false)
