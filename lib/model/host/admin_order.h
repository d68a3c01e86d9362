// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What an operator ordered for a host with mmm_control set_offline and set_online. The order is
// stored in a permanent node attribute, so it survives a reboot, as it did in MMM's status file.
// Pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace mmm::model {

struct AdminOrder {
    enum class Kind {
        none,
        offline, ///< no roles and no replication until it is lifted
        online   ///< leave AWAITING_RECOVERY
    };

    Kind kind = Kind::none;
    /// For `online`: when the host entered the state that the operator saw, as published by the
    /// host. The order applies only to that occurrence of the state, so an old order has no effect
    /// after a reboot.
    std::int64_t since = 0;

    bool operator==(const AdminOrder&) const = default;
};

/// "", "offline", "online-1763760000"
std::string to_text(const AdminOrder& order);

/// Returns Kind::none for any other text.
AdminOrder parse_admin_order(std::string_view text);

} // namespace mmm::model
