// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Has the disk write what arrives in a directory while more arrives. The kernel would keep
// gigabytes of it in memory: whoever calls fsync() at the end waits for all of it, and so does
// another server on that disk.
#pragma once

#include <condition_variable>
#include <mutex>
#include <string>
#include <thread>

namespace mmm::copies {

class EarlyWriting {
public:
    explicit EarlyWriting(std::string directory);
    EarlyWriting(const EarlyWriting&) = delete;
    EarlyWriting(EarlyWriting&&) = delete;
    EarlyWriting& operator=(const EarlyWriting&) = delete;
    EarlyWriting& operator=(EarlyWriting&&) = delete;
    ~EarlyWriting();

private:
    void work();

    std::string directory_;
    std::mutex mutex_;
    std::condition_variable ended_;
    bool is_over_ = false;
    std::thread thread_; // last: it uses the others
};

} // namespace mmm::copies
