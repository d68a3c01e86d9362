// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/stack_switch.h"

#if defined(__x86_64__)

#include <cstdint>

// The registers that a function must keep (System V ABI, AMD64, 3.2.1) stay on the stack that is
// left.
asm(R"(
.text
.globl simulation_switch_stack
.type simulation_switch_stack, @function
simulation_switch_stack:
    pushq %rbp
    pushq %rbx
    pushq %r12
    pushq %r13
    pushq %r14
    pushq %r15
    movq %rsp, (%rdi)
    movq (%rsi), %rsp
    popq %r15
    popq %r14
    popq %r13
    popq %r12
    popq %rbx
    popq %rbp
    ret
.size simulation_switch_stack, .-simulation_switch_stack
)");

extern "C" void simulation_switch_stack(void** left, void* const* entered);

namespace simulation {

void prepare_stack(StackPlace& place, std::byte* stack, std::size_t size, void (*function)())
{
    constexpr std::size_t alignment = 16;
    constexpr std::size_t kept_registers = 6;
    const auto end = (reinterpret_cast<std::uintptr_t>(stack) + size) & ~(alignment - 1);
    // The function finds the stack as behind a call: its return address stands below a multiple
    // of 16.
    auto* top = reinterpret_cast<void**>(end) - 1;
    *top = nullptr;
    *--top = reinterpret_cast<void*>(function);
    for (std::size_t i = 0; i < kept_registers; ++i) {
        *--top = nullptr;
    }
    place.top = top;
}

void switch_stack(StackPlace& left, StackPlace& entered)
{
    simulation_switch_stack(&left.top, &entered.top);
}

std::span<std::byte> used_part(const StackPlace& place, std::span<std::byte> stack)
{
    return {static_cast<std::byte*>(place.top), stack.data() + stack.size()};
}

} // namespace simulation

#else

namespace simulation {

void prepare_stack(StackPlace& place, std::byte* stack, std::size_t size, void (*function)())
{
    ::getcontext(&place.context);
    place.context.uc_stack.ss_sp = stack;
    place.context.uc_stack.ss_size = size;
    place.context.uc_link = nullptr;
    ::makecontext(&place.context, function, 0);
}

void switch_stack(StackPlace& left, StackPlace& entered)
{
    ::swapcontext(&left.context, &entered.context);
}

/// Where a context has its stack pointer differs from processor to processor.
std::span<std::byte> used_part(const StackPlace& /*place*/, std::span<std::byte> stack)
{
    return stack;
}

} // namespace simulation

#endif
