// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The addresses of the database's roles, and whether this host's network could carry them.
#pragma once

#include "lib/model/cluster/cluster_view.h"
#include "lib/model/host/check_schedule.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace mmm::mond {

struct AddressResource {
    std::string id;
    model::NameValues parameters;
    bool is_writers = false;
    bool is_ours = false; ///< ocf:mmm:vip, not IPaddr2
    /// Its interface may be named by a rule, which only Pacemaker evaluates.
    bool may_have_rules = false;
};

class RoleLinks {
public:
    explicit RoleLinks(const mysql::Settings& settings)
        : settings_(settings)
    {
    }

    /// One look. When a link has come back, clears the failures of its resource on this host, which
    /// Pacemaker would otherwise avoid until their failure-timeout.
    model::Checked run(const ocf::Call& call);

    /// Without prefixes, as of the last look.
    [[nodiscard]] std::vector<std::string> addresses(bool of_writer) const;

private:
    void read_resources();

    const mysql::Settings& settings_;
    std::string configuration_; ///< its stamp
    std::vector<AddressResource> resources_;
    /// Since when, in milliseconds of uptime; by resource, and by address.
    std::map<std::string, std::int64_t> unready_;
    std::map<std::string, std::int64_t> strays_;
};

} // namespace mmm::mond
