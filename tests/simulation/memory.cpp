// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/memory.h"

#include <cxxabi.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <new>
#include <utility>

namespace simulation {

namespace {

constexpr std::size_t step = 16; ///< also what each piece is aligned to
/// Up to here each step has a class of its own, beyond it each power of two.
constexpr std::size_t most_steps = 64;
constexpr std::size_t area_size = std::size_t{1} << 28U;

constexpr std::size_t class_of(std::size_t size)
{
    return size <= most_steps * step
               ? (size + step - 1) / step
               : most_steps + static_cast<std::size_t>(std::bit_width(size - 1));
}

constexpr std::size_t size_of_class(std::size_t size_class)
{
    return size_class <= most_steps ? std::max<std::size_t>(size_class, 1) * step
                                    : std::size_t{1} << (size_class - most_steps);
}

struct Free {
    Free* next;
};

struct Heap {
    std::array<Free*, class_of(SIZE_MAX) + 1> free_pieces{}; ///< by their class
    std::size_t used = 0;                                    ///< of the area
};

Memory memory_in_use = Memory::lasting;
int unfinished_statics = 0;
Heap heap;
alignas(step) std::array<std::byte, area_size> area; ///< takes no memory before it is used
/// Of the piece that begins at each step. A piece keeps its class, so no snapshot needs these.
std::array<std::uint8_t, area_size / step> classes;

/// At least area_size for a lasting piece.
std::size_t place_of(const void* piece)
{
    return reinterpret_cast<std::uintptr_t>(piece) - reinterpret_cast<std::uintptr_t>(area.data());
}

void* new_piece(std::size_t size_class)
{
    const auto size = size_of_class(size_class);
    if (size > area_size - heap.used) {
        // An exception would pass for a failed action of the agent.
        std::fputs("a history needs more memory than memory.cpp has for it\n", stderr);
        std::abort();
    }
    classes[heap.used / step] = static_cast<std::uint8_t>(size_class);
    return &area[std::exchange(heap.used, heap.used + size)];
}

void* take_piece(std::size_t size)
{
    if (memory_in_use == Memory::lasting || unfinished_statics > 0) {
        auto* piece = std::malloc(size);
        return piece == nullptr ? throw std::bad_alloc() : piece;
    }
    auto*& first = heap.free_pieces[class_of(size)];
    return first == nullptr ? new_piece(class_of(size)) : std::exchange(first, first->next);
}

void free_piece(void* piece)
{
    const auto place = place_of(piece);
    if (place >= area_size) {
        std::free(piece);
        return;
    }
    auto*& first = heap.free_pieces[classes[place / step]];
    first = new (piece) Free{first};
}

} // namespace

UseMemory::UseMemory(Memory memory)
    : before_(std::exchange(memory_in_use, memory))
{
}

UseMemory::~UseMemory()
{
    memory_in_use = before_;
}

void drop_history()
{
    heap = {};
}

Snapshot::Snapshot(std::vector<std::span<std::byte>> stacks)
    : places_(std::move(stacks))
{
    places_.push_back(std::as_writable_bytes(std::span(&heap, 1)));
    places_.emplace_back(area.data(), heap.used);
    for (const auto place : places_) {
        contents_.insert(contents_.end(), place.begin(), place.end());
    }
}

void Snapshot::restore() const
{
    const auto* content = contents_.data();
    for (const auto place : places_) {
        std::copy_n(content, place.size(), place.data());
        content += place.size();
    }
}

} // namespace simulation

void* operator new(std::size_t size)
{
    return simulation::take_piece(size);
}

void operator delete(void* piece) noexcept
{
    simulation::free_piece(piece);
}

void operator delete(void* piece, std::size_t /*size*/) noexcept
{
    simulation::free_piece(piece);
}

// The compiler calls these around the making of a function's static variable (Itanium C++ ABI,
// 3.3.3). The first byte of the guard says that the variable is made.

int __cxxabiv1::__cxa_guard_acquire(__guard* guard)
{
    if (*reinterpret_cast<char*>(guard) != 0) {
        return 0;
    }
    ++simulation::unfinished_statics;
    return 1;
}

void __cxxabiv1::__cxa_guard_release(__guard* guard) noexcept
{
    *reinterpret_cast<char*>(guard) = 1;
    --simulation::unfinished_statics;
}

void __cxxabiv1::__cxa_guard_abort(__guard* /*guard*/) noexcept
{
    --simulation::unfinished_statics;
}
