// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/epoch_store.h"

#include "lib/cluster/pacemaker_tools.h"

namespace mmm::mysql {

Result<model::RecordEpoch> read_epoch(const std::string& resource, Deadline deadline)
{
    return cluster::PacemakerTools().read_epoch(resource, deadline);
}

Result<> raise_epoch(
    const std::string& resource,
    model::EpochStep step,
    Deadline deadline,
    std::string_view last_term)
{
    const cluster::PacemakerTools tools;
    Result<> written;
    // Pacemaker refuses the number if another host has just written a higher one.
    for (int tries_left = 3; tries_left > 0; --tries_left) {
        const auto epoch = tools.read_epoch(resource, deadline);
        written =
            epoch ? tools.write_epoch(raised(*epoch, step, resource, last_term), resource, deadline)
                  : epoch.error();
        if (written) {
            break;
        }
    }
    return written;
}

} // namespace mmm::mysql
