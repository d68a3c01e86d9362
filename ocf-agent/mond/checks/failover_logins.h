// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Existing connections are not affected by an expired password, a new firewall rule or an old
// certificate. So each host tests the new connections that a failover would need.
#pragma once

#include "lib/model/host/check_schedule.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mond {

/// Logs in to the masters with the agent's and the replication account. A master also logs in to
/// the slaves.
Result<model::Checked> check_logins(const mysql::Settings& settings, const ocf::Call& call);

/// Reads when this host's passwords and certificates expire, and tells the other hosts when its
/// accounts have changed.
class OwnAccounts {
public:
    explicit OwnAccounts(const mysql::Settings& settings)
        : settings_(settings)
    {
    }

    Result<model::Checked> run(const ocf::Call& call);

private:
    bool hear_of_complaints(const ocf::Call& call) const;

    const mysql::Settings& settings_;
    std::string digest_;     ///< of db::ServerExpiries, as last told to the cluster
    std::string statements_; ///< the same, at the last run
};

} // namespace mmm::mond
