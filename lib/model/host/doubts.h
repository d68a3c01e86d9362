// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A host's warnings ("doubts") about its clients' troubles, and about the guarantee that no
// acknowledged write is lost. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/server/advice.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

enum class Trouble {
    risk,      ///< a setting or a table that could lose writes
    gap,       ///< it will cause a gap in the proof of a promotion (promotion/proof.h)
    expiry,    ///< a password or certificate has expired, or will soon
    login,     ///< a new login to the host `about` fails
    unchecked, ///< a check has failed or is overdue
    // What clients suffer from right now (client_troubles.h):
    unreachable,
    held, ///< by the commit guard
    no_connections,
    few_connections,
    slow_login,
    blocked,
    failing,
    damage,
    stall,
    no_notes, ///< the host cannot write its notes, so it does not acknowledge
    // From the tries of client_tries.h:
    refused,      ///< the writer's server lets no new client write
    unserved,     ///< an address does not serve this host any more
    other_server, ///< answers at the writer's address
    stray,        ///< the host has an address that the cluster has not put there
    unfit,        ///< as the writer, this master would not serve the application
    // Information only:
    applier_blocked,
    remark,
    job,  ///< a background job is running or has failed
    retry ///< the agent has just restarted a failed applier
};

/// Another host reads the next step as one text, beside its advised command.
struct Doubt : Advice {
    Doubt() = default;
    Doubt(
        Trouble kind,
        std::string why,
        NextStep step = {},
        std::string concerned = {},
        unsigned number = 0);

    Trouble trouble = Trouble::risk;
    /// The host or the address that the trouble concerns; empty for the host itself. A doubt about
    /// a former writer may outlast its term for a moment.
    std::string about;
    unsigned error = 0; ///< the number of the server's error that `cause` quotes

    bool operator==(const Doubt&) const = default;
};

/// One line for the attribute "doubts"; empty for none.
std::string encode_doubts(const std::vector<Doubt>& doubts);

std::vector<Doubt> parse_doubts(std::string_view text);

/// Null when no login to that host has failed.
const Doubt* find_failed_login(const std::vector<Doubt>& doubts, std::string_view host);

/// `question` continues "not checked: ".
Doubt unchecked(std::string_view question, const Error& error, std::string next = {});

} // namespace mmm::model
