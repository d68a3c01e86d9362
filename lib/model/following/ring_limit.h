// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a writer of MariaDB takes from the other master with durability=lossless. Pure.
//
// read_only does not stop privileged accounts. A row that they change there would replace the
// writer's row, and undo a commit. Such a write is in the other master's closed domain
// (gtid/closed_domain.h), and START SLAVE UNTIL names a last transaction for each domain. So the
// writer takes that domain only as far as the other master has found it harmless.
//
// Harmless transactions, such as FLUSH, must reach all hosts. Once the other master has purged them
// from its binary log, it would refuse each replica that lacks them. A filter would not do either:
// the server counts what it has filtered out as executed.
#pragma once

#include "lib/model/server/durability.h"
#include "lib/model/server/server_facts.h"

#include <string>

namespace mmm::model {

/// MySQL has super_read_only instead.
inline bool needs_ring_limit(const ServerFacts& self, Durability durability)
{
    return needs_proof(durability) && self.family == ServerFamily::mariadb && self.uses_gtid;
}

/// Returns what a read-only master offers to the writer: its `harmless` local writes, and the
/// domains that the site's own channels feed into it. The text changes only when these do.
std::string ring_offer(const ServerFacts& master, const Transactions& harmless);

/// Returns the position for START SLAVE UNTIL master_gtid_pos, which is never reached.
std::string
ring_limit(const ServerFacts& writer, const ServerFacts& master, std::string_view offer);

} // namespace mmm::model
