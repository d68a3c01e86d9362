// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/epoch_store.h"

#include "lib/base/log.h"
#include "lib/cluster/pacemaker_tools.h"

namespace mmm::mysql {

Result<bool> are_records_current(const std::string& resource, Deadline deadline)
{
    const auto epoch = cluster::PacemakerTools().read_epoch(deadline);
    RETURN_IF_ERROR(epoch);
    return epoch->is_current(resource);
}

void raise_epoch(const std::string& resource, model::EpochStep step, Deadline deadline)
{
    const cluster::PacemakerTools tools;
    Result<> written;
    // Pacemaker refuses the number if another host has just written a higher one.
    for (int tries_left = 3; tries_left > 0; --tries_left) {
        const auto epoch = tools.read_epoch(deadline);
        written =
            epoch ? tools.write_epoch(raised(*epoch, step, resource), deadline) : epoch.error();
        if (written) {
            return;
        }
    }
    log::failure(written);
}

} // namespace mmm::mysql
