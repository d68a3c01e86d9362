// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A child of mmm_mond as a simulated program.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/file_passing.h"
#include "lib/base/result.h"
#include "ocf-agent/mond/event_loop.h"

#include <functional>
#include <string>

namespace mmm::mond {

class ChildTask {
public:
    using Work = std::function<void(int socket)>;
    using Done = std::function<void(Message message)>;

    explicit ChildTask(EventLoop& loop)
        : loop_(loop)
    {
    }

    ChildTask(const ChildTask&) = delete;
    ChildTask& operator=(const ChildTask&) = delete;
    ChildTask(ChildTask&&) = delete;
    ChildTask& operator=(ChildTask&&) = delete;

    ~ChildTask() { end(); }

    Result<> begin(const std::string& name, const Work& work, Done done);

    [[nodiscard]] bool running() const { return process_ != 0; }

    void end();
    /// For a program that can wait: the one that ends the daemon.
    void finish(Deadline deadline);
    [[nodiscard]] static bool is_asked_to_finish(int socket);

private:
    void ended();

    EventLoop& loop_;
    int process_ = 0;
    std::string message_;
    Done done_;
};

} // namespace mmm::mond
