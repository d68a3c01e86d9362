// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The GTID domain in which a read-only ("closed") MariaDB server logs its local writes. Pure.
// A read-only server does write: FLUSH, ANALYZE, a temporary table. In the writer's domain such a
// transaction would take the sequence number of the writer's next one, and the applier would stop
// (error 1950). In a separate domain it causes no conflict, and replicates like any other.
//
// The closed domain is computed from the server_id and the domain that the server uses as the
// writer, so either can be derived from it. For example, 4294967293 is the closed domain of server
// 2 with gtid_domain_id 0.
#pragma once

#include <cstdint>

namespace mmm::model {

/// Returns the domain that a server uses while read-only. `domain` is its domain as the writer, or
/// already its closed domain. Returns `domain` unchanged if the numbers are too large to be
/// encoded.
std::uint32_t closed_domain(std::uint32_t domain, std::uint32_t server_id);

/// Returns the domain that a server uses as the writer, given either of its two domains.
std::uint32_t writers_domain(std::uint32_t domain, std::uint32_t server_id);

/// True if this server uses this domain while read-only. Its transactions in the domain were
/// written at such a time, or by a session that began then.
bool is_closed_domain(std::uint32_t domain, std::uint32_t server_id);

} // namespace mmm::model
