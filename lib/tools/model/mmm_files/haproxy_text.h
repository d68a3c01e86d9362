// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The configuration of an HAProxy in front of a description's hosts. Pure.
#pragma once

#include "lib/base/ip_address.h"
#include "lib/model/host/health.h"
#include "lib/tools/model/mmm_files/mmm_config.h"

#include <cstdint>
#include <optional>
#include <string>

namespace mmm::model {

struct HaproxyPorts {
    /// Where HAProxy listens; nothing for all of its host's addresses.
    std::optional<net::IpAddress> address = {};
    std::uint16_t writer = 3306;
    std::uint16_t reader = 3307;
    std::uint16_t health = usual_health_port; ///< of mmm_health on each host
};

/// A whole haproxy.cfg, without a secret. `config` is one of which a cluster can be made.
std::string haproxy_text(const MmmConfig& config, const HaproxyPorts& ports);

} // namespace mmm::model
