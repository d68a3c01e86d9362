// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Where `new` takes its memory from. All that belongs to a history lies in one area, so that a
// history can be set back to an earlier moment, or dropped, without a look at any of its objects.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

namespace simulation {

/// What is lasting must neither point into a history nor share the ownership of anything with one.
/// The first value of a static variable is lasting, whoever asks for it.
enum class Memory { lasting, of_history };

/// `new` takes from this memory until the end of the scope. No program may wait meanwhile.
class UseMemory {
public:
    explicit UseMemory(Memory memory);
    UseMemory(const UseMemory&) = delete;
    UseMemory& operator=(const UseMemory&) = delete;
    UseMemory(UseMemory&&) = delete;
    UseMemory& operator=(UseMemory&&) = delete;
    ~UseMemory();

private:
    Memory before_;
};

/// No destructor runs.
void drop_history();

/// A copy of the history's memory, and of the stacks of its programs.
class Snapshot {
public:
    explicit Snapshot(std::vector<std::span<std::byte>> stacks);

    /// As often as one likes, until drop_history().
    void restore() const;

private:
    std::vector<std::span<std::byte>> places_;
    std::vector<std::byte> contents_;
};

} // namespace simulation
