// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Renews this host's lease in the kernel while Corosync's messages pass, and hands the messages of
// the other hosts to other_leases.h. lib/model/writer/host_lease.h decides.
#pragma once

#include "lib/model/writer/host_lease.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <functional>

namespace mmm::mond {

/// For a process of its own, because Corosync's library may hang. Returns when `goes_on` is false.
/// If the policy wants no lease, the host serves without one, once it has told the others so.
void keep_host_lease(
    const ocf::Call& call,
    const mysql::Settings& settings,
    const std::function<model::LeasePolicy()>& read_policy,
    const std::function<bool()>& goes_on = [] { return true; });

} // namespace mmm::mond
