// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/quarantine_end.h"

#include "lib/base/cat.h"

#include <algorithm>

namespace mmm::model {

std::optional<std::string>
obstacle_to_ending_quarantine(const ClusterStatus& status, const MmmView& roles, const Host& host)
{
    if (!status.quorate) {
        return "this part of the cluster has no quorum, and another part may have a writer";
    }
    if (const auto source = roles.standby_of(); !source.empty()) {
        return cat(
            "the host cannot replicate from the source ",
            source,
            " with its current data. Next: mmm_control quarantine ",
            host.name,
            ", then mmm_site fill --discard");
    }
    const auto writer = std::ranges::find_if(roles.hosts, &Host::promoted);
    if (writer != roles.hosts.end() && !writer->reachable) {
        return cat(
            "'", writer->name, "' was the writer and is not fenced yet. Next: mmm_control why");
    }
    if (writer != roles.hosts.end()) {
        return cat(
            "the host cannot replicate from the writer '",
            writer->name,
            "' with its current data. Next: mmm_control quarantine ",
            host.name,
            ", then mmm_clone ",
            host.name);
    }
    return std::nullopt;
}

} // namespace mmm::model
