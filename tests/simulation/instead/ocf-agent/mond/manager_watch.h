// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether the simulated Pacemaker lives on the host of this mmm_mond.
#pragma once

#include "ocf-agent/mond/event_loop.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mond {

class ManagerWatch {
public:
    ManagerWatch(EventLoop& loop, const ocf::Call& /*call*/)
        : loop_(loop)
    {
    }

    [[nodiscard]] bool lives() const;

    void stop() {}

private:
    EventLoop& loop_;
};

} // namespace mmm::mond
