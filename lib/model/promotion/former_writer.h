// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Decides whether a former writer whose server does not answer is known not to be writable. Pure.
#pragma once

#include "lib/model/host/node_history.h"
#include "lib/model/promotion/promotion_view.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// The defaults are the values that prove nothing.
struct FormerWriter {
    NodeHistory history;
    bool has_writers_score = true;
    /// True if the host has recorded its final GTID set at a stop, and has not started since.
    bool has_departed = false;
    /// False if the operator has removed the node, which leaves no way to fence it.
    bool is_node = true;
    /// Without fencing, the promotion has already waited for the lease of a lost writer.
    bool is_fencing_enabled = true;
    /// The server's own answer; empty if there is none.
    std::optional<bool> is_read_only = std::nullopt;
};

/// True if the host's server or agent has reported that the server is not writable, or if the host
/// was fenced. That Pacemaker does not list the server as running is no evidence.
bool is_known_read_only(const FormerWriter& writer);

/// Returns the other hosts that may have been the last writer: the one on record, and all masters
/// if that record is missing or may be outdated.
std::vector<std::string>
possible_last_writers(const std::string& self, const PromotionRules& rules);

/// Returns why no other host may be promoted, for a `writer` that is not known to be read-only.
std::string describe_possible_writer(const std::string& host, const FormerWriter& writer);

} // namespace mmm::model
