// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Steps one after another, of which the first that fails is the last.
#pragma once

#include "lib/base/result.h"

#include <functional>
#include <initializer_list>

namespace mmm::copies {

template<typename Range, typename Step>
Result<> for_each_step(const Range& range, const Step& step)
{
    for (const auto& each : range) {
        if (Result<> done = step(each); !done) {
            return done;
        }
    }
    return {};
}

inline Result<> run_steps(std::initializer_list<std::function<Result<>()>> steps)
{
    return for_each_step(steps, [](const auto& step) { return step(); });
}

} // namespace mmm::copies
