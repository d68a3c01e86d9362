// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Steps one after another, of which the first that fails is the last.
#pragma once

#include "lib/base/result.h"

#include <functional>
#include <initializer_list>

namespace mmm::copies {

inline Result<> run_steps(std::initializer_list<std::function<Result<>()>> steps)
{
    for (const auto& step : steps) {
        if (auto done = step(); !done) {
            return done;
        }
    }
    return {};
}

} // namespace mmm::copies
