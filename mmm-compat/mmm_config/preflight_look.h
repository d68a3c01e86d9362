// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The look at the servers of a description before they become a cluster's.
#pragma once

#include "lib/base/result.h"
#include "lib/model/configuration/cluster_description.h"
#include "lib/model/server/server_facts.h"
#include "lib/tools/model/copies/transfer_look.h"
#include "lib/tools/setup/server_survey.h"

#include <functional>
#include <string>
#include <vector>

namespace mmm::config_tool {

/// Asks a server, and the servers of the other hosts, whether they can make a cluster; gives faults
/// and warnings in the words of the agent's preflight. Tests have one of their own.
class Preflight {
public:
    Preflight() = default;
    Preflight(const Preflight&) = delete;
    Preflight& operator=(const Preflight&) = delete;
    Preflight(Preflight&&) = delete;
    Preflight& operator=(Preflight&&) = delete;
    virtual ~Preflight() = default;

    struct Findings {
        std::vector<std::string> faults;
        std::vector<std::string> warnings;
    };

    /// What is about to change, and so is no fault.
    struct Outlook {
        bool joins = false; ///< a running cluster, from which it gets its data
        /// The option file of a server in use that has not restarted with it; else empty.
        std::string settings = {};
        bool waits_for_apply = false; ///< which takes the server away from systemd
    };

    /// As the host `name` of the description.
    [[nodiscard]] virtual Result<Findings> look(
        const model::ClusterDescription& description,
        const std::string& name,
        const Outlook& outlook) = 0;

    /// Over the network, with the agent's account.
    [[nodiscard]] virtual Result<ServerSurvey>
    survey(const model::ClusterDescription& description, const std::string& host) = 0;

    using AskAsRoot = std::function<Result<db::Rows>(const std::string& statement)>;

    /// Whether this host, `name`, can give and take a copy of the data. Its `way` is empty if not.
    [[nodiscard]] virtual Result<model::TransferLook> look_at_copy(
        const model::ClusterDescription& description,
        const std::string& name,
        const model::ServerFacts& facts,
        const AskAsRoot& ask) = 0;

    struct Comparison {
        std::vector<std::string> differences; ///< that no replication makes the same, a line each
        std::vector<std::string> silent;      ///< why some did not answer, while others did
    };

    /// Of the data of these hosts.
    [[nodiscard]] virtual Result<Comparison> compare_data(
        const model::ClusterDescription& description, const std::vector<std::string>& hosts) = 0;

    /// What a host's server says of itself, once the cluster runs it.
    [[nodiscard]] virtual Result<model::ServerFacts>
    ask_server(const model::ResourceDefinition& database, const std::string& host) = 0;
};

} // namespace mmm::config_tool
