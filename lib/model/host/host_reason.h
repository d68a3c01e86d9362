// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Why a host is in its state. A host publishes the reason as one line of text. Other hosts, perhaps
// with an older or a later version, must recognise the kind of reason from that text. So all code
// that writes or parses such texts is here. Pure.
#pragma once

#include "lib/model/host/host_report.h"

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
    other           ///< anything else: the text is for people only
};

/// The whole reason of a host whose server has ended in an ordinary way.
constexpr std::string_view no_server_reason = "the server does not run";

/// Returns the text of a reason. `detail` is the end of the text for kept_out, recovery, flapping,
/// data_in_doubt, stuck_commits and failed_applier. It follows the text for frozen, and is the
/// whole text for quarantine and other.
std::string reason_text(HostReason reason, std::string_view detail = {});

/// Returns the kind of reason in a text that a host in this state has published.
HostReason parse_reason(HostState state, std::string_view text);

} // namespace mmm::model
