// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A value shared by the daemon and one of its children. The child writes it, and the daemon reads
// it when it is awake anyway. A message would wake the daemon.
#pragma once

#include <sys/mman.h>

#include <memory>
#include <new>

namespace mmm::mond {

template<typename Value>
struct MemoryUnmapper {
    void operator()(Value* value) const { ::munmap(value, sizeof(Value)); }
};

template<typename Value>
using SharedMemory = std::unique_ptr<Value, MemoryUnmapper<Value>>;

/// The memory is shared with children started afterwards. Returns null and sets errno if there is
/// no memory.
template<typename Value>
SharedMemory<Value> share_memory()
{
    void* memory =
        ::mmap(nullptr, sizeof(Value), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    return SharedMemory<Value>(memory == MAP_FAILED ? nullptr : ::new (memory) Value{});
}

} // namespace mmm::mond
