// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// without_replica=continue: checks that all hosts use this setting, and that other nodes have the
// same configuration as this one (lib/model/writer/alone.h).
#pragma once

#include "lib/model/notes/role.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>
#include <vector>

namespace mmm::mysql {

/// True if this host's parameters ask for without_replica=continue, by name or as the default of a
/// cluster of two hosts. The monitors keep the number of hosts current.
bool continues_alone(const ocf::Call& call, const Settings& settings);

/// Errors: refused, without quorum; those of Pacemaker's tools.
Result<> check_quorum(const ocf::Call& call);

/// True if this host is the writer, or replicates from the writer.
bool sees_writer(const model::Role& role, const model::ServerFacts& facts);

/// Records that there has been a writer since this node joined. False while the host sees none.
/// That other nodes have joined is not enough: an older configuration may have replaced theirs.
Result<bool>
mark_current(const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts);

/// For each monitor. Confirms in the configuration that this host uses the setting, or withdraws
/// the confirmation. Also records when this host knows the present writer.
void confirm_continue(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts);

/// Returns the other hosts of the database that are in the cluster now. Errors: refused, naming a
/// host that has not confirmed the setting; those of Pacemaker's tools.
Result<std::vector<std::string>>
members_that_confirm(const ocf::Call& call, const Settings& settings);

/// Checks that every node that could promote a host has this node's changes of the configuration.
/// Errors: refused, with what is missing; those of the tools.
Result<> check_nodes_answer(const ocf::Call& call);

/// Checks that this host's term says that it commits without a replica, that this node has quorum,
/// and that no other host can be promoted without reading that term. Errors: refused, with what is
/// missing; those of the tools.
Result<> check_alone_is_known(const ocf::Call& call, const Settings& settings);

} // namespace mmm::mysql
