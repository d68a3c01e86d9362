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

model::Contact ClusterContact::look()
{
    const auto answer = ask();
    if (!answer) {
        group_.reset();
        quorum_.reset();
    }
    return answer.value_or(model::Contact::stalled);
}

Result<model::Contact> ClusterContact::ask()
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
    RETURN_IF_ERROR(passes);
    if (!*passes) {
        return model::Contact::stalled;
    }
    const auto is_quorate = quorum_->is_quorate();
    RETURN_IF_ERROR(is_quorate);
    return *is_quorate ? model::Contact::present : model::Contact::no_quorum;
}

} // namespace mmm::mond
