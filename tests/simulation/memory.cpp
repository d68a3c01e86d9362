// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// In the place of the C library's memory for small things: the simulation has one thread, and a
// quarter of its time went to what others need.
#include <sys/mman.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <new>

namespace {

constexpr std::size_t step = 16; ///< also what each piece is aligned to
constexpr std::size_t largest = 1024;
constexpr std::size_t page_size = std::size_t{1} << 16U; ///< of pieces that all have one size
constexpr std::size_t most_pages = std::size_t{1} << 16U;

struct Free {
    Free* next;
};

std::array<Free*, largest / step + 1> free_pieces{}; ///< by their steps
/// Where small pieces are. It takes no memory before it is used.
std::byte* area = nullptr;
std::size_t pages = 0;
std::array<std::uint8_t, most_pages> steps_in{}; ///< of the pieces of each page

bool is_small(const void* piece)
{
    return reinterpret_cast<std::uintptr_t>(piece) - reinterpret_cast<std::uintptr_t>(area) <
           most_pages * page_size;
}

std::byte* reserve_area()
{
    constexpr auto access = PROT_READ | PROT_WRITE;
    constexpr auto kind = MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE;
    auto* memory = ::mmap(nullptr, most_pages * page_size, access, kind, -1, 0);
    if (memory == MAP_FAILED) {
        throw std::bad_alloc();
    }
    ::madvise(memory, most_pages * page_size, MADV_HUGEPAGE); // free pieces are soon far apart
    return static_cast<std::byte*>(memory);
}

/// Gives one piece of a new page, and keeps the others.
void* begin_page(std::size_t steps)
{
    if (area == nullptr) {
        area = reserve_area();
    }
    if (pages == most_pages) {
        throw std::bad_alloc();
    }
    steps_in[pages] = static_cast<std::uint8_t>(steps);
    auto* const page = area + pages * page_size;
    ++pages;
    const auto size = std::max<std::size_t>(steps, 1) * step;
    for (auto at = page_size / size - 1; at > 0; --at) {
        free_pieces[steps] = new (page + at * size) Free{free_pieces[steps]};
    }
    return page;
}

void free_small(void* piece, std::size_t steps)
{
    free_pieces[steps] = new (piece) Free{free_pieces[steps]};
}

constexpr std::size_t steps_of(std::size_t size)
{
    return (size + step - 1) / step;
}

} // namespace

void* operator new(std::size_t size)
{
    if (size > largest) {
        auto* memory = std::malloc(size);
        return memory == nullptr ? throw std::bad_alloc() : memory;
    }
    auto*& first = free_pieces[steps_of(size)];
    if (first == nullptr) {
        return begin_page(steps_of(size));
    }
    void* piece = first;
    first = first->next;
    return piece;
}

void operator delete(void* piece) noexcept
{
    if (is_small(piece)) {
        const auto page =
            static_cast<std::size_t>(static_cast<std::byte*>(piece) - area) / page_size;
        free_small(piece, steps_in[page]);
    } else {
        std::free(piece);
    }
}

void operator delete(void* piece, std::size_t size) noexcept
{
    if (size > largest || piece == nullptr) {
        std::free(piece);
    } else {
        free_small(piece, steps_of(size));
    }
}
