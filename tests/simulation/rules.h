// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What holds for the whole of a history: how the cluster is set up.
#pragma once

#include "lib/model/server/server_facts.h"

#include <map>
#include <string>
#include <string_view>

namespace simulation {

/// The one that the cluster has.
constexpr std::string_view resource = "mysql";

struct Rules {
    Rules() = default;

    Rules(bool lossless, bool syncs)
        : is_lossless(lossless)
        , syncs_relay_log(syncs)
    {
        parameters["durability"] = lossless ? "lossless" : "available";
    }

    /// without_replica=continue; `pair`: slave1 only votes.
    void continue_alone(bool pair)
    {
        is_lossless = continues_alone = true;
        is_pair = pair;
        parameters["durability"] = "lossless";
        parameters["without_replica"] = "continue";
        if (pair) {
            parameters["voters"] = "slave1";
        }
    }

    /// Of the agent, as the cluster's configuration has them.
    std::map<std::string, std::string, std::less<>> parameters{{"masters", "M1 M2"}};
    bool is_lossless = true;
    bool continues_alone = false;
    bool is_pair = false;
    bool syncs_relay_log = true; ///< sync_relay_log = 1
    /// What runs on each host.
    mmm::model::ServerFamily server = mmm::model::ServerFamily::mariadb;
    bool recovers_relay_log = false; ///< relay_log_recovery = 1, which matters to MySQL only

    bool operator==(const Rules&) const = default;
};

} // namespace simulation
