// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The sentence of a decision that has no plan.
#pragma once

#include "lib/tools/model/control/already_done.h"

#include <gtest/gtest.h>

#include <string>
#include <variant>

namespace mmm::model {

/// Null for a plan. Also checks that the sentence fits its kind, which decides the exit status.
template<typename Decision>
const std::string* said_instead(const Decision& decision)
{
    const auto* done = std::get_if<AlreadyDone>(&decision);
    const auto* sentence = done != nullptr ? &done->sentence : std::get_if<std::string>(&decision);
    if (sentence != nullptr) {
        EXPECT_EQ(sentence->starts_with("OK:"), done != nullptr) << *sentence;
    }
    return sentence;
}

} // namespace mmm::model
