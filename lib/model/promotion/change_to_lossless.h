// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// When a writer without the parameter durability changes from available to lossless. Up to version
// 0.6.0 the default was available, and a server that ran before the cluster commits in that way
// too. The change must not stop writes, so it waits until the cluster can keep the promise. Pure.
#pragma once

#include "lib/model/host/doubts.h"
#include "lib/model/notes/own_data.h"
#include "lib/model/writer/host_facts.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// True if commits on this writer have not yet been made to wait for a replica without limit.
bool has_yet_to_become_lossless(const SemiSync& semi_sync, bool commits_alone);

struct ChangeToLossless {
    std::string resource;
    HostFacts writer;
    /// What the writer had at its last monitor.
    Transactions earlier = {};
    /// The other hosts that are in the cluster now, and what they report of themselves.
    std::vector<HostFacts> members = {};
    std::map<std::string, NotesReport, std::less<>> reports = {};
    /// The other nodes that could acknowledge commits: those that are away, and those with a
    /// report.
    std::size_t replicas = 0;
    bool continues_alone = false; ///< by the parameters
    bool is_confirmed = false;    ///< all hosts keep to that
    bool is_told_to_wait = false; ///< without_replica=wait is set
};

/// Returns what keeps the writer from becoming lossless now, with the next step; nothing if it can.
std::optional<Doubt> obstacle_to_lossless(const ChangeToLossless& change);

/// The same for a cluster that could not be asked.
Doubt unchecked_change_to_lossless(const std::string& resource);

} // namespace mmm::model
