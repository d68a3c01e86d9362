// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// without_replica=continue: whether all hosts keep to it, and whether other nodes have the same
// configuration as this one (lib/model/writer/alone.h).
#pragma once

#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>
#include <vector>

namespace mmm::mysql {

/// For each monitor. Confirms in the configuration that this host keeps to the parameter, or takes
/// that back, and notes when this host knows the present writer.
void confirm_continue(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts);

/// The other hosts of the database that are in the cluster now. Errors: refused, naming a host that
/// has not confirmed the parameter; those of Pacemaker's tools.
Result<std::vector<std::string>>
members_that_confirm(const ocf::Call& call, const Settings& settings);

/// This host's term says that the host is alone, this node has quorum, and no other host can be
/// promoted without reading that term. Errors: refused, with what is missing; those of the tools.
Result<> check_alone_is_known(const ocf::Call& call, const Settings& settings);

/// model::PromotionRules::unheard_node, if the server of that node does not answer.
Result<std::string> find_unheard_node(const ocf::Call& call, const Settings& settings);

} // namespace mmm::mysql
