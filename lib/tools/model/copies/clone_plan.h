// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which host gives its data to another one, and what that takes. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/cluster/mmm_view.h"
#include "lib/tools/model/copies/transfer_look.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace mmm::clone {

/// What the operator asked for.
struct CloneWish {
    std::string to;
    std::string from = {}; ///< empty: the host that can best be spared
    bool discard = false;
    std::uint64_t limit_rate = 0; ///< KiB a second; 0: as fast as it goes
    unsigned port = 0;
    std::string cause = {}; ///< why the cluster itself asks; empty if an operator does
    bool keeps_old = false; ///< the old data stays for good
    unsigned threads = 0;   ///< 0: each host chooses
    bool resumes = false;   ///< with the copy that a failed transfer has left on the host
};

/// What the hosts say of themselves, by name.
using Looks = std::map<std::string, model::TransferLook, std::less<>>;

struct ClonePlan {
    std::string to;
    std::string from;
    std::string way;                       ///< "mariadb-backup"
    std::vector<std::string> reasons = {}; ///< why this host gives its data, and by this way
    bool from_writer = false;              ///< there is nobody else
    bool holds_server = false;             ///< the giving host's server stands still meanwhile
    std::uint64_t data = 0;                ///< bytes to be copied
    std::uint64_t old_data = 0;            ///< bytes that the host has now
    std::optional<std::uint64_t> free =
        {};                     ///< bytes; nothing for a host in standby, which cannot look
    bool has_room = true;       ///< for both, the old data and the new
    bool has_room_alone = true; ///< for the new data without the old
    std::uint64_t seconds = 0;  ///< about how long the copy will take
    /// When the writer takes no writes, as a sentence; empty when it goes on all the time.
    std::string writes_wait = {};
    bool has_foreign_data = false; ///< the host has tables that the cluster did not make
};

/// Why the host cannot get anybody's data as the cluster is; nothing when it can.
Result<>
check_target(const model::ClusterView& cluster, const model::MmmView& roles, const CloneWish& wish);

/// Errors: refused when no host can give its data, with the reason of each; or when there is
/// nothing to resume.
Result<ClonePlan>
plan_clone(const model::MmmView& roles, const Looks& looks, const CloneWish& wish);

/// As lines for people.
std::string to_text(const ClonePlan& plan, const CloneWish& wish);

/// On one line, for programs.
std::string to_json(const ClonePlan& plan);

} // namespace mmm::clone
