// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The short answer of a forecast. Pure.
#pragma once

#include <array>
#include <string_view>

namespace mmm::model {

/// From good to bad: of two findings the worse one counts.
enum class Outcome {
    survives, ///< writes go on, and no acknowledged one is missing
    loses,    ///< writes go on, and acknowledged ones may be missing
    unknown,  ///< something that decides could not be looked at
    stops     ///< no write succeeds before a host is back, or an operator acts
};

inline constexpr std::array all_outcomes{
    Outcome::survives, Outcome::loses, Outcome::unknown, Outcome::stops};

constexpr std::string_view to_text(Outcome outcome)
{
    switch (outcome) {
    case Outcome::survives:
        return "survives";
    case Outcome::loses:
        return "loses";
    case Outcome::stops:
        return "stops";
    case Outcome::unknown:
        break;
    }
    return "unknown";
}

} // namespace mmm::model
