// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Handles the writer's address while this host's server is still being promoted. The start succeeds
// at once, because Pacemaker plans nothing new before a start has ended. A background process adds
// the address when the server becomes writable.
#pragma once

#include "lib/base/process_lock.h"
#include "lib/base/result.h"

#include <functional>
#include <string>

namespace mmm::vip {

/// What the background process does after it has released the lock.
using AfterWaiting = std::function<void()>;
using AddAddress = std::function<AfterWaiting(const ProcessLock&)>;

/// Starts waiting for the server of `database`, and runs `add` when it is writable. If the address
/// was stopped meanwhile, the lock passed to `add` is no longer in place.
Result<>
wait_in_background(const std::string& resource, const std::string& database, const AddAddress& add);

bool is_waiting(const std::string& resource);

/// Call this before the addresses are removed.
void end_waiting(const std::string& resource);

} // namespace mmm::vip
