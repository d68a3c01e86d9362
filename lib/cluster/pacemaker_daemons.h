// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Persistent connections to Pacemaker's daemons, through its client libraries. Loading these
// libraries costs as much as running a tool, so only mmm_broker links them.
#pragma once

#include "lib/cluster/broker_message.h"

#include <memory>
#include <optional>

namespace mmm::cluster {

class PacemakerDaemons {
public:
    PacemakerDaemons();
    PacemakerDaemons(const PacemakerDaemons&) = delete;
    PacemakerDaemons& operator=(const PacemakerDaemons&) = delete;
    PacemakerDaemons(PacemakerDaemons&&) = delete;
    PacemakerDaemons& operator=(PacemakerDaemons&&) = delete;
    ~PacemakerDaemons();

    /// Connects to a daemon when it is first needed, and again after losing it. The result is empty
    /// if the daemon cannot be reached or refuses the request.
    std::optional<BrokerAnswer> answer(const BrokerRequest& request);

private:
    struct Connections;

    std::unique_ptr<Connections> connections_;
};

} // namespace mmm::cluster
