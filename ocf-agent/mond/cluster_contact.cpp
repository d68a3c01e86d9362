// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/cluster_contact.h"

#include <chrono>
#include <utility>

namespace mmm::mond {

ClusterContact::ClusterContact(std::string group_name)
    : group_name_(std::move(group_name))
{
}

bool ClusterContact::is_there()
{
    const auto answer = ask();
    if (!answer) {
        group_.reset();
        quorum_.reset();
    }
    return answer.value_or(false);
}

Result<bool> ClusterContact::ask()
{
    constexpr std::chrono::milliseconds corosync_patience{150};
    if (!group_ || !quorum_) {
        auto group = cluster::ProcessGroup::join(group_name_);
        RETURN_IF_ERROR(group);
        auto quorum = cluster::Quorum::connect();
        RETURN_IF_ERROR(quorum);
        group_.emplace(*std::move(group));
        quorum_.emplace(*std::move(quorum));
    }
    const auto passes = group_->passes_messages(Deadline::after(corosync_patience));
    return passes && *passes ? quorum_->is_quorate() : passes;
}

} // namespace mmm::mond
