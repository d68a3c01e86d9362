// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How a master stands among the hosts by the version of its server: the cluster prefers a writer
// that the most hosts can follow. Pure.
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
    /// A master that more hosts can follow and whose server is starting; else empty. The cluster
    /// promotes the first master that has a score, so this host has none meanwhile.
    std::string awaited;
    std::int64_t awaited_until_ms = 0;
    std::int64_t asked_at_ms = 0; ///< 0: not since the server was started

    bool operator==(const VersionStanding&) const = default;
};

/// Versions as servers tell them, by host.
using HostVersions = std::map<std::string, std::string, std::less<>>;

/// What the other hosts have told the cluster. A host with an older agent tells nothing.
struct ToldVersions {
    HostVersions running;
    HostVersions starting; ///< masters only
};

/// A wait for a master begins only at the first look at a server, so that no host loses its score
/// in the middle of a failover. The wait ends when there is a writer, a moment after that master
/// has reported, and after two minutes at the latest.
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
