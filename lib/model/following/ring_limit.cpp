// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// With durability=available, a write on the read-only master in the last seconds before its
// promotion is not reported.
#include "lib/model/following/ring_limit.h"

#include "lib/model/gtid/closed_domain.h"
#include "lib/model/gtid/mariadb_gtid.h"

#include <limits>

namespace mmm::model {

namespace {

MariadbPosition position_of(const Transactions& transactions)
{
    return MariadbPosition::parse(transactions.to_text()).value_or({});
}

MariadbPosition without_end(std::uint32_t domain)
{
    constexpr auto never = std::numeric_limits<std::uint64_t>::max();
    return to_position({domain, 0, never, never});
}

/// All of the domains of `position`, except the one in which `master` logs while it is read-only.
MariadbPosition whole_domains(const MariadbPosition& position, const ServerFacts& master)
{
    MariadbPosition whole;
    for (const auto& [domain, last] : position.domains()) {
        if (!is_closed_domain(domain, master.identity.server_id)) {
            whole = whole.merged_with(without_end(domain));
        }
    }
    return whole;
}

} // namespace

std::string ring_offer(const ServerFacts& master, const Transactions& harmless)
{
    return position_of(harmless.written_by(master.identity))
        .merged_with(whole_domains(position_of(master.fed_in), master))
        .to_text();
}

std::string ring_limit(const ServerFacts& writer, const ServerFacts& master, std::string_view offer)
{
    // The writer's position on the link must keep up in every domain, or the logs get purged
    // beneath it. Domain 0 is for a cluster without any transaction.
    return whole_domains(position_of(writer.executed), master)
        .merged_with(without_end(0))
        .merged_with(MariadbPosition::parse(offer).value_or({}))
        .to_text();
}

} // namespace mmm::model
