// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// An external source: a server outside the cluster that a standby cluster replicates from. It
// stands in for the writer under the name "HOST:PORT", which no node can have. Pure.
#pragma once

#include "lib/base/result.h"

#include <string>
#include <string_view>

namespace mmm::model {

struct OutsideSource {
    std::string host; ///< an address, or a name that each connection resolves anew
    unsigned port = 3306;

    /// "192.168.0.70:3306", "[fd00::46]:3306"
    [[nodiscard]] std::string name() const;

    bool operator==(const OutsideSource&) const = default;
};

/// "HOST", "HOST:PORT", "[IPV6]:PORT" or a bare IPv6 address. Errors: bad_parameter.
Result<OutsideSource> parse_outside_source(std::string_view text, unsigned usual_port = 3306);

/// True if this writer name is an external source, not a host of the cluster.
inline bool is_outside(std::string_view writer)
{
    return writer.contains(':');
}

/// Returns the Pacemaker ticket that a database with an external source needs to be promoted:
/// "mmm-mysql".
std::string site_ticket(std::string_view resource);

} // namespace mmm::model
