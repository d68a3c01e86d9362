// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Has Pacemaker stop the server of one host, by a location constraint, and start it again.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/replace/server_there.h"

#include <chrono>
#include <functional>
#include <string>

namespace mmm::replace {

struct ServerBan {
    std::string database; ///< the resource
    std::string clone;    ///< the clone around the resource
    std::string host;
    /// The id of a constraint that stays until let_server_start(). Empty: the constraint of
    /// `crm_resource --ban`, which expires after an hour.
    std::string constraint = {};

    [[nodiscard]] Result<ServerThere> read_server(Deadline deadline) const;

    /// On the host itself. Waits until the cluster has stopped the server, and its process is gone.
    /// Errors: those of wait_until_server_is_gone() and of Pacemaker's tools.
    [[nodiscard]] Result<>
    stop_server(const copies::LocalServer& server, const copies::Stopped& stopped) const;

    /// Removes the constraint, and cleans up the resource's failures on the host.
    [[nodiscard]] Result<> let_server_start(Deadline deadline) const;
};

/// For so long the cluster may be busy with other things, or a server may do nothing.
constexpr std::chrono::minutes stop_patience{15};

/// Pacemaker may count a server as stopped while that still writes its pages. This waits for the
/// process, for as long as it works. `meanwhile` is called between the looks, and its error ends
/// the wait. Errors: also timeout.
Result<> wait_until_server_is_gone(
    const copies::LocalServer& server,
    const std::function<Result<>()>& meanwhile,
    std::chrono::milliseconds patience = stop_patience);

} // namespace mmm::replace
