// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Stops the server of a host whose lease has ended for good, without waiting for Pacemaker.
// next_step_for() of lib/model/writer/host_lease.h decides.
#pragma once

#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <sys/types.h>

#include <cstdint>

namespace mmm::mond {

class FencedServerStopper {
public:
    FencedServerStopper(const ocf::Call& call, const mysql::Settings& settings);

    /// Takes the next step. Call this repeatedly until the server has ended.
    void stop(pid_t server, bool awaits_parking);

private:
    const ocf::Call& call_;
    const mysql::Settings& settings_;
    pid_t server_ = 0;
    std::int64_t since_ms_ = 0;
    bool has_sent_sigterm_ = false;
};

} // namespace mmm::mond
