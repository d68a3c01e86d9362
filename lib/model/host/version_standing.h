// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How a newly started master ranks among the hosts. The cluster prefers a writer whose version the
// most hosts can replicate from, and then the last writer, which has nothing to fetch. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// The state kept from one check to the next. Times are milliseconds of the host's uptime.
struct VersionStanding {
    /// How many major versions on other hosts cannot replicate from this host.
    int older_series = 0;
    /// A preferred master that may not have its score yet; otherwise empty. The cluster promotes
    /// the first master that has a score, so this host sets none while it waits.
    std::string awaited;
    std::int64_t awaited_until_ms = 0;
    std::int64_t asked_at_ms = 0;    ///< 0: not asked since the server started
    bool awaits_last_writer = false; ///< else `awaited` has an older version

    bool operator==(const VersionStanding&) const = default;
};

/// Server versions as the servers report them, by host.
using HostVersions = std::map<std::string, std::string, std::less<>>;

/// What the other hosts have reported to the cluster. A host with an older agent reports nothing.
struct ToldVersions {
    HostVersions running;
    HostVersions starting; ///< masters only
    /// Another master that had the last term, is in the cluster and not in standby, and has not
    /// withdrawn its score; else empty.
    std::string last_writer = {};
};

/// A wait for a master begins only at the first check of a started server, so no host loses its
/// score during a failover. The wait ends when there is a writer, shortly after the awaited master
/// has reported, or after two minutes at the latest. The wait for the last writer lasts at most 30
/// seconds.
VersionStanding judge_versions(
    VersionStanding before,
    std::string_view own_version,
    const ToldVersions& others,
    bool writer_known,
    std::int64_t now_ms);

/// Returns the rank among masters in the same state: the order of the list `masters`, but after all
/// masters with an older major version. A host that can replicate from one version can also
/// replicate from any older one, so the oldest master suits the most hosts.
int place_among_masters(int place_in_list, int masters, const VersionStanding& standing);

} // namespace mmm::model
