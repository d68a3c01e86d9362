// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A stopped SQL thread shows that two copies differ, but not which of them is wrong. The other
// replicas tell that. Pure.
#pragma once

#include "lib/model/writer/host_facts.h"

#include <string>
#include <vector>

namespace mmm::model {

bool has_failed_applier(const ServerFacts& server);

/// True if the SQL thread has stopped because something is missing, or is there already.
bool has_stopped_at_difference(const ServerFacts& server);

/// The same for a database, table, column, index, routine or account, as opposed to a row.
bool has_stopped_at_definition(const ServerFacts& server);

/// True if `other` is a replica with all the data, and has the transaction of `writer` at which
/// `stopped` stands.
bool has_got_past(const HostFacts& other, const ServerFacts& stopped, const ServerFacts& writer);

/// The replicas' names if there are several, and all that answer have stopped at a difference in
/// the same transaction; otherwise empty. `servers` includes the writer.
std::vector<std::string>
replicas_against_writer(const std::vector<HostFacts>& servers, const std::string& writer);

/// What that means, for an operator.
std::string describe_suspicion(const std::vector<std::string>& replicas, const std::string& writer);

} // namespace mmm::model
