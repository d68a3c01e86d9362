// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How a history goes, and a smaller one that goes as badly.
#pragma once

#include "tests/simulation/history.h"
#include "tests/simulation/story.h"

#include <string>
#include <vector>

namespace simulation {

/// What is wanted of a history besides its verdict.
enum class Telling { nothing, story, outline };

struct Course {
    std::string verdict; ///< what must not happen and did; empty when all went well
    std::vector<Story::Line> story;
    std::vector<std::string> outline;
};

/// A history with the same beginning as the one before goes on from a snapshot of that beginning.
/// Its course is the same either way. Until the next run, world() is as this one has left it.
Course run(const History& history, Telling telling);

/// Without the faults that it goes as badly without.
History made_smaller(History history);

} // namespace simulation
