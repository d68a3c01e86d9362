// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Why a host is in its state. A host publishes a line of text for people, and beside it a code for
// programs. Pure.
#pragma once

#include <string>
#include <string_view>

namespace mmm::model {

enum class HostReason {
    none,         ///< nothing is wrong, or the host has not reported yet
    kept_out,     ///< its server refuses the agent's login
    frozen,       ///< nobody reaches ping_ips, so its state stays as it is
    other_master, ///< mode=wait: it waits until the other master is up
    recovery, ///< AWAITING_RECOVERY: it waits for replication, for time to pass or for an operator
    flapping, ///< AWAITING_RECOVERY: it left ONLINE too often
    quarantine,     ///< AWAITING_RECOVERY: it has transactions that the writer lacks
    data_in_doubt,  ///< AWAITING_RECOVERY: its rows differ, or may differ after a crash
    stuck_commits,  ///< the commits of the writer's clients wait
    failed_applier, ///< REPLICATION_FAIL: its applier has stopped with an error
    other           ///< anything else, or unknown: the text is for people only
};

/// The whole reason of a host whose server has ended in an ordinary way.
constexpr std::string_view no_server_reason = "the server does not run";

struct Reason {
    HostReason kind = HostReason::none;
    std::string text = {};
    unsigned error = 0; ///< the number of the server's error that the text quotes

    /// For the attribute "why": "kept_out 1135".
    [[nodiscard]] std::string code() const;
};

/// `detail` is the end of the text for kept_out, recovery, flapping, data_in_doubt, stuck_commits
/// and failed_applier. It follows the text for frozen, and is the whole text for quarantine and
/// other.
Reason make_reason(HostReason kind, std::string_view detail = {}, unsigned error = 0);

/// Reads a host's attributes "why" and "reason". A missing or unknown code gives `other`.
Reason parse_reason(std::string_view code, std::string_view text);

} // namespace mmm::model
