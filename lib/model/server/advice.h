// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A cause and the next step for an operator, with the commands of that step as data. Pure.
#pragma once

#include "lib/base/format.h"

#include <concepts>
#include <initializer_list>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace mmm::model {

/// What an operator should do: prose and commands, in reading order. Empty if there is nothing to
/// do.
struct NextStep {
    struct Part {
        std::string prose = {};                ///< stands before the command
        std::vector<std::string> command = {}; ///< the program, then its arguments; may be empty
        bool is_advised = false;               ///< false for a command that is only mentioned
        std::string host = {};                 ///< where the command must run; empty for any host
        bool is_reported = false; ///< a host has sent the prose, which includes the command
    };

    std::vector<Part> parts;

    NextStep() = default;

    template<std::convertible_to<std::string_view> Text>
    NextStep(const Text& prose) // NOLINT(google-explicit-constructor): most steps are only prose
        : parts{Part{.prose = std::string(prose)}}
    {
    }

    /// Splits `line` at its spaces.
    static NextStep of_command(std::string_view line, bool is_advised);
    /// A step that a host has sent as text, and the command that the text advises, if any.
    static NextStep reported(std::string text, std::string_view command = {});
    /// Replaces each "{}" of `text` with the next of `steps`.
    static NextStep fill(std::string_view text, std::initializer_list<NextStep> steps);

    /// The same step, with commands that must run on this host.
    [[nodiscard]] NextStep on(std::string_view host) &&;
    /// The same step for a cluster with several databases, where our programs must be told which.
    [[nodiscard]] NextStep for_database(std::string_view database) const;

    [[nodiscard]] std::string text() const;

    [[nodiscard]] bool empty() const { return text().empty(); }

    /// The first advised command, or null.
    [[nodiscard]] const Part* advised() const;

    /// Compares only the text, which is all that hosts store and send.
    bool operator==(const NextStep& other) const { return text() == other.text(); }
};

/// The command that the step advises. It can be run exactly as it is, and no argument has a space.
template<typename... Arguments>
NextStep to_run(std::format_string<const Arguments&...> line, const Arguments&... arguments)
{
    return NextStep::of_command(formatted(line, arguments...), true);
}

/// A command that the step only names, such as a later step or one with a placeholder.
template<typename... Arguments>
NextStep mention(std::format_string<const Arguments&...> line, const Arguments&... arguments)
{
    return NextStep::of_command(formatted(line, arguments...), false);
}

/// A mention() that is offered with these words. If it would refuse, the words go with it.
NextStep alternative(std::string_view words, NextStep mentioned);

/// Like formatted(), for arguments that are texts or steps.
template<typename... Steps>
NextStep advise(
    std::format_string<std::conditional_t<true, std::string_view, Steps>...> text,
    const Steps&... steps)
{
    return NextStep::fill(text.get(), {NextStep(steps)...});
}

struct Advice {
    std::string cause = {};
    NextStep next = {};

    /// Both parts in one line.
    [[nodiscard]] std::string text() const;

    bool operator==(const Advice&) const = default;
};

/// Stands between the two parts of Advice::text().
constexpr std::string_view before_next_step = "; ";

} // namespace mmm::model
