// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Waits that last for as long as a process gets work done. A server may need an hour to write its
// buffer pool to the disk.
#pragma once

#include "lib/base/deadline.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/model/copies/work_progress.h"

#include <sys/types.h>

#include <chrono>
#include <optional>

namespace mmm::copies {

/// The process of a server that works in the data directory, whoever has started it. A server that
/// shuts down gives up its socket long before its files.
std::optional<pid_t> find_server_process(const LocalServer& server);

/// A deadline that moves on with the work of a process.
class WorkDeadline {
public:
    explicit WorkDeadline(std::chrono::milliseconds patience)
        : patience_(patience)
        , deadline_(Deadline::after(patience))
    {
    }

    /// The patience begins anew if the process has worked since it last did.
    void look_at(pid_t pid);

    [[nodiscard]] bool passed() const { return deadline_.passed(); }

private:
    std::chrono::milliseconds patience_;
    Deadline deadline_;
    std::optional<model::ProcessWork> work_;
};

} // namespace mmm::copies
