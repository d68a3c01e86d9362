// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A host's warnings ("doubts") about its clients' troubles, and about the guarantee that no
// acknowledged write is lost. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// What clients suffer from right now (client_troubles.h).
enum class Trouble {
    none,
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
    remark
};

struct Doubt {
    /// What is wrong, and what to do; the first semicolon outside parentheses separates the two.
    std::string text;
    /// True if the problem will cause a gap in the proof of a promotion (promotion/proof.h).
    bool is_gap = false;
    /// The host to which a new login fails; empty for other warnings.
    std::string failed_login_to = {};
    /// True if a password or certificate has expired, or will soon.
    bool is_expiry = false;
    Trouble trouble = Trouble::none;
    /// The writer or the address that the trouble concerns; empty for the host itself. A doubt
    /// about a former writer may outlast its term for a moment.
    std::string about = {};

    bool operator==(const Doubt&) const = default;
};

/// One line for the attribute "doubts"; empty for none.
std::string encode_doubts(const std::vector<Doubt>& doubts);

std::vector<Doubt> parse_doubts(std::string_view text);

/// Null when no login to that host has failed.
const Doubt* find_failed_login(const std::vector<Doubt>& doubts, std::string_view host);

/// The two parts of its text; the second may be empty.
std::pair<std::string, std::string> cause_and_step(const Doubt& doubt);

} // namespace mmm::model
