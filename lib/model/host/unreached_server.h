// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether the hosts of a cluster agree that a server cannot be reached. Pure.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

using ByHost = std::map<std::string, std::string, std::less<>>;

/// Returns the other hosts if none of them reaches the server of `host`. Empty if one of them does,
/// or if no host can check. `missed`: for each host, the blank-separated names of the hosts that it
/// cannot reach. `states`: the state that each host reports. Only a host whose own server runs
/// checks the others.
std::vector<std::string>
agreed_unreached(std::string_view host, const ByHost& missed, const ByHost& states);

} // namespace mmm::model
