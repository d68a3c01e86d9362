// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which hosts could not follow a writer because of their versions, and what an operator is told of
// them. Pure.
#pragma once

#include "lib/model/cluster/mmm_view.h"
#include "lib/model/server/privileges.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

struct HostSeries {
    std::string name;
    std::optional<ServerSeries> series;
};

/// As the hosts have told the cluster.
std::vector<HostSeries> series_of_hosts(const MmmView& roles);

/// Two hosts are known to have different series.
bool are_mixed(const std::vector<HostSeries>& hosts);

/// The other hosts, by whether they can follow a writer.
struct Followers {
    HostSeries writer;
    std::vector<HostSeries> able;
    std::vector<HostSeries> left_behind;
    /// Empty unless versions are mixed: a host that is down, or has an older agent, is no news.
    std::vector<HostSeries> unknown;

    /// A host is left behind because MySQL and MariaDB are mixed, not for its version.
    [[nodiscard]] bool mixes_products() const;
};

Followers sort_followers(const std::vector<HostSeries>& hosts, std::string_view writer);

/// "M1 (MySQL 5.7), slave1 (version unknown)"
std::string list_with_versions(const std::vector<HostSeries>& hosts);

/// What a move to this writer means for the others, with the next step, a line each. Empty when
/// all can follow.
std::vector<std::string> describe_followers(const Followers& followers);

} // namespace mmm::model
