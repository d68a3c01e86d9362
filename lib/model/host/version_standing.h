// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How a master that has started stands among the hosts. The cluster prefers a writer whose version
// the most hosts can follow, and then the last writer, which has nothing to fetch. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// What one look leaves for the next. Times are milliseconds of the host's uptime.
struct VersionStanding {
    /// How many series of other hosts cannot follow this one.
    int older_series = 0;
    /// A master that is to be preferred, and may not have its score yet; else empty. The cluster
    /// promotes the first master that has a score, so this host has none meanwhile.
    std::string awaited;
    std::int64_t awaited_until_ms = 0;
    std::int64_t asked_at_ms = 0;    ///< 0: not since the server was started
    bool awaits_last_writer = false; ///< else `awaited` has an older version

    bool operator==(const VersionStanding&) const = default;
};

/// Versions as servers tell them, by host.
using HostVersions = std::map<std::string, std::string, std::less<>>;

/// What the other hosts have told the cluster. A host with an older agent tells nothing.
struct ToldVersions {
    HostVersions running;
    HostVersions starting; ///< masters only
    /// Another master that had the last term, is in the cluster and not in standby, and has not
    /// withdrawn its score; else empty.
    std::string last_writer = {};
};

/// A wait for a master begins only at the first look at a server, so that no host loses its score
/// in the middle of a failover. The wait ends when there is a writer, a moment after that master
/// has reported, and after two minutes at the latest. The last writer is waited for half a minute
/// at most.
VersionStanding judge_versions(
    VersionStanding before,
    std::string_view own_version,
    const ToldVersions& others,
    bool writer_known,
    std::int64_t now_ms);

/// The place among masters of the same state: by the list `masters`, but behind all masters of an
/// older series. The hosts that can follow a series can follow each older one as well, so the
/// oldest master is the one that the most can follow.
int place_among_masters(int place_in_list, int masters, const VersionStanding& standing);

} // namespace mmm::model
