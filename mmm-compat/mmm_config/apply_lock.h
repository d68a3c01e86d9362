// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Allows one "mmm_config apply" at a time among the hosts that ssh reaches.
#pragma once

#include "mmm-compat/mmm_config/host_shell.h"

#include <string>

namespace mmm::config_tool {

/// A file on one host names the process that is applying. All hosts choose the same `keeper`.
class ApplyLock {
public:
    ApplyLock(HostShell& shell, std::string self, std::string keeper);
    ApplyLock(const ApplyLock&) = delete;
    ApplyLock& operator=(const ApplyLock&) = delete;
    ApplyLock(ApplyLock&&) = delete;
    ApplyLock& operator=(ApplyLock&&) = delete;
    ~ApplyLock();

    /// Replaces the lock of a process that has ended. Errors: conflict; those of the shell.
    Result<> take();

private:
    HostShell& shell_;
    std::string self_;
    std::string keeper_;
    bool is_held_ = false;
};

} // namespace mmm::config_tool
