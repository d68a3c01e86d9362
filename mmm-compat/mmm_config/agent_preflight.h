// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The agent's own preflight, with the parameters that a description gives it.
#pragma once

#include "mmm-compat/mmm_config/prepare_host.h"

namespace mmm::config_tool {

class AgentPreflight final : public Preflight {
public:
    Result<Findings> look(
        const model::ClusterDescription& description,
        const std::string& name,
        const Outlook& outlook) override;
    Result<ServerSurvey>
    survey(const model::ClusterDescription& description, const std::string& host) override;

    Result<model::TransferLook> look_at_copy(
        const model::ClusterDescription& description,
        const std::string& name,
        const model::ServerFacts& facts,
        const AskAsRoot& ask) override;

    Result<Comparison> compare_data(
        const model::ClusterDescription& description,
        const std::vector<std::string>& hosts) override;
    Result<model::ServerFacts>
    ask_server(const model::ResourceDefinition& database, const std::string& host) override;
};

} // namespace mmm::config_tool
