// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The database on one host as the cluster sees it.
#pragma once

#include "lib/model/cluster/cluster_view.h"
#include "lib/model/host/host_reason.h"
#include "lib/model/host/host_report.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace mmm::replace {

struct ServerThere {
    bool active = false; ///< it runs, starts or stops
    bool starting = false;
    bool stopping = false;
    bool failed = false;
    bool promoted = false; ///< or about to be, or not demoted yet

    /// As the host itself says: while its server starts, this may be what it said before.
    model::HostState state = model::HostState::unknown;
    model::Reason reason;
    std::int64_t since = 0; ///< of the state, as the host says

    /// Also for the cluster: mmm_control shows a host whose server starts as HARD_OFFLINE.
    [[nodiscard]] bool runs() const { return active && !starting && !failed; }
};

[[nodiscard]] ServerThere
find_server(const model::ClusterStatus& status, std::string_view resource, std::string_view host);

} // namespace mmm::replace
