// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What every action begins with: the settings, the namespace and the view of the network.
#pragma once

#include "lib/base/result.h"
#include "ocf-agent/vip/network_view.h"
#include "ocf-agent/vip/plan_start.h"
#include "ocf-agent/vip/vip_settings.h"

namespace mmm::vip {

/// Enters the instance's network namespace and opens netlink there. Error bad_on_this_host when
/// there is no such namespace.
Result<net::Netlink> open_network(const Settings& settings);

/// Returns the settings if the parameters are valid, otherwise the first error. Logs parameters
/// that have no effect.
Result<Settings> settings_or_error(const ocf::Call& call);

/// plan_start() plus a check that the pure plan cannot make: an interface without IPv6 takes no
/// IPv6 address. Errors are bad_on_this_host.
Result<StartPlan> plan_start_here(const Settings& settings, const NetworkView& view);

} // namespace mmm::vip
