// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether a process in the background still goes on with the server's start or shutdown
// (recovery/slow_start.h, recovery/slow_stop.h). Each holds a lock for as long as it does.
#pragma once

#include "lib/base/process_lock.h"
#include "lib/model/stored/stored_state.h"

#include <string>

namespace mmm::mysql {

inline std::string start_lock(const std::string& resource)
{
    return model::lock_or_socket(resource, ".starting");
}

inline std::string stop_lock(const std::string& resource)
{
    return model::lock_or_socket(resource, ".stopping");
}

inline bool is_still_starting(const std::string& resource)
{
    return ProcessLock::holder(start_lock(resource)).has_value();
}

inline bool is_still_stopping(const std::string& resource)
{
    return ProcessLock::holder(stop_lock(resource)).has_value();
}

} // namespace mmm::mysql
