// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Checks that the hosts of a restored cluster will be able to log in to each other. Each host gives
// the restored data its own passwords, and its server starts with its newest certificate. Pure.
#pragma once

#include "lib/base/result.h"

#include <map>
#include <string>
#include <vector>

namespace mmm::model {

/// Contains no secret, because every node can read it.
struct HostCredentials {
    /// A digest of the accounts' names and passwords, salted for one restore and too short to
    /// confirm a guess. Empty if the host has not reported.
    std::string accounts = {};
    /// The id of the authority of its server's certificate; empty if that is not the cluster's.
    std::string authority = {};
    /// The ids of the authorities that it trusts; empty if it verifies no other host by them.
    std::vector<std::string> trusted = {};

    bool operator==(const HostCredentials&) const = default;
};

/// Errors: refused, naming the hosts that disagree and the next step.
Result<> check_credentials_agree(const std::map<std::string, HostCredentials>& hosts);

} // namespace mmm::model
