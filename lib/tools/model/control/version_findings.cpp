// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/tools/model/control/left_behind.h"
#include "lib/tools/model/control/situation.h"

namespace mmm::model {

void explain_mixed_versions(Situation& at)
{
    const auto hosts = series_of_hosts(at.roles);
    if (are_mixed(hosts)) {
        at.add(
            "cluster",
            cat("the servers have different major versions: ",
                list_with_versions(hosts),
                "; among equally healthy masters, a failover prefers the one with the oldest "
                "version"),
            "finish the upgrade: the slaves first, the writer last");
    }
}

void explain_left_behind(Situation& at, const Host& host)
{
    const auto followers = sort_followers(series_of_hosts(at.roles), host.name);
    if (!followers.left_behind.empty()) {
        at.add(
            "writer",
            cat(list_with_versions({followers.writer}),
                host.promoted
                    ? " is not a supported replication source for "
                    : ", the failover candidate, is not a supported replication source for ",
                list_with_versions(followers.left_behind),
                followers.mixes_products()
                    ? ": replication between MySQL and MariaDB may stop at any transaction"
                    : ": replication to an older version may stop at any transaction"));
    }
}

} // namespace mmm::model
