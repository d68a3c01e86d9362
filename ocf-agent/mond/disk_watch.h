// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Checks that the disk of a directory still accepts writes. A server whose disk has stalled answers
// pings and accepts logins, but no commit finishes. A child process does the writing: a process
// that waits for a stalled disk cannot be interrupted, not even by SIGKILL.
#pragma once

#include "ocf-agent/mond/child_task.h"
#include "ocf-agent/mond/disk_judge.h"
#include "ocf-agent/mond/event_loop.h"
#include "ocf-agent/mond/shared_memory.h"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace mmm::mond {

class DiskWatch {
public:
    /// Called once a second while the disk is in trouble. `why` is one line.
    using Failed = std::function<void(const std::string& why)>;

    /// limit: how long one write may take (disk_timeout); 0: nothing is watched.
    DiskWatch(EventLoop& loop, std::chrono::seconds limit, Failed failed);
    DiskWatch(const DiskWatch&) = delete;
    DiskWatch& operator=(const DiskWatch&) = delete;
    DiskWatch(DiskWatch&&) = delete;
    DiskWatch& operator=(DiskWatch&&) = delete;
    ~DiskWatch();

    /// Watches until stop(). If the file system cannot create unnamed files (O_TMPFILE; NFS), logs
    /// that and does not watch.
    void start(const std::string& directory);
    void stop();

    [[nodiscard]] bool running() const { return writer_.running(); }

    [[nodiscard]] bool in_trouble() const { return in_trouble_; }

private:
    /// Written by the child and read here, so that no message wakes the daemon while all is well.
    struct Shared {
        std::atomic<std::uint64_t> waiting_in{0};
        std::atomic<int> error{0};
    };

    void begin();
    void look();
    void ended(const Message& message);
    void not_watched(const std::string& why) const;

    std::chrono::seconds limit_;
    Failed failed_;
    std::string directory_;
    SharedMemory<Shared> shared_;
    DiskJudge judge_;
    ChildTask writer_;
    Timer next_look_;
    bool in_trouble_ = false;
};

} // namespace mmm::mond
