// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Leaves one stack and goes on with another. ucontext(3) does that, too, and asks the kernel for
// the signal mask each time, which takes a third of all.
#pragma once

#include <cstddef>
#include <span>

#if !defined(__x86_64__)
#include <ucontext.h>
#endif

namespace simulation {

/// Where a stack was left.
struct StackPlace {
#if defined(__x86_64__)
    void* top = nullptr;
#else
    ucontext_t context{};
#endif
};

/// A new stack, on which the function is called when it is entered first. It must never return.
void prepare_stack(StackPlace& place, std::byte* stack, std::size_t size, void (*function)());

/// Comes back when somebody enters `left` again.
void switch_stack(StackPlace& left, StackPlace& entered);

/// What is needed of a stack that was left, to go on there.
std::span<std::byte> used_part(const StackPlace& place, std::span<std::byte> stack);

} // namespace simulation
