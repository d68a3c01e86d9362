// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What mmm_mond hears from the simulated Corosync.
#pragma once

#include "ocf-agent/mond/event_loop.h"

#include <cstdint>
#include <functional>
#include <optional>

namespace mmm::mond {

/// Corosync answers at once or never, so no child has to ask.
class QuorumWatch {
public:
    using Answered = std::function<void(std::int64_t at_ms, bool quorate)>;

    QuorumWatch(EventLoop& loop, Answered answered);

    void start() {}

    void stop() {}

    [[nodiscard]] std::optional<std::int64_t> quorate_at() const;

private:
    EventLoop& loop_;
    Answered answered_;
};

} // namespace mmm::mond
