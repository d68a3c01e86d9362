// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Makes the machine ready that has a vote and no database.
#pragma once

#include "lib/tools/model/mmm_files/mmm_config.h"
#include "lib/tools/setup/this_host.h"
#include "mmm-compat/mmm_config/apply.h"
#include "mmm-compat/mmm_config/prepare_host.h"

namespace mmm::config_tool {

/// This machine is the description's quorum device or voter.
bool is_third_vote(const model::MmmConfig& config, ThisHost& host);

/// All that the third vote is ever sent of cluster.conf.
struct VoteDescription {
    std::string to_keep;
    /// For "mmm_config plan" and "host" there. A new quorum device needs cluster_password once.
    std::string for_setup;
};

VoteDescription description_for_third_vote(const Wanted& wanted, ThisHost& host);

/// Lets pcs in, and starts corosync-qnetd on a quorum device.
Outcome prepare_third_vote(
    const model::MmmConfig& config, const HostWish& wish, ThisHost& host, const Confirm& confirm);

} // namespace mmm::config_tool
