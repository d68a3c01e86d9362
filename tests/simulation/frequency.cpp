// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/frequency.h"

#include "lib/base/cat.h"
#include "tests/simulation/course.h"

#include <algorithm>
#include <cstdio>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace simulation {

using mmm::cat;

namespace {

std::string outline_of(const History& history)
{
    const auto [verdict, story, outline] = run(history, Telling::outline);
    std::string text;
    for (const auto& line : outline) {
        text += line + "\n";
    }
    return verdict.empty() ? text : cat(text, "=== ", verdict, "\n");
}

} // namespace

void print_outlines(History history, std::uint64_t times)
{
    std::map<std::string, int> counts;
    for (history.luck = 1; history.luck <= times; ++history.luck) {
        ++counts[outline_of(history)];
    }
    std::vector<std::pair<int, std::string>> by_count;
    for (const auto& [text, count] : counts) {
        by_count.emplace_back(count, text);
    }
    std::ranges::sort(by_count, std::greater<>());
    for (const auto& [count, text] : by_count) {
        std::printf("%d times\n%s\n", count, text.c_str());
    }
}

} // namespace simulation
