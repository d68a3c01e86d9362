// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Has Pacemaker stop the server of one host, by a location constraint, and start it again.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/tools/replace/server_there.h"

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

    /// Waits until the server has stopped. Errors: timeout; those of Pacemaker's tools.
    [[nodiscard]] Result<> stop_server(Deadline deadline) const;

    /// Removes the constraint, and cleans up the resource's failures on the host.
    [[nodiscard]] Result<> let_server_start(Deadline deadline) const;
};

} // namespace mmm::replace
