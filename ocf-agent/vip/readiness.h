// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether this host could take an address resource now. For mmm_mond; changes nothing.
#pragma once

#include "lib/model/cluster/cluster_view.h"

#include <cstdint>
#include <string>
#include <vector>

namespace mmm::vip {

struct Readiness {
    enum class State : std::uint8_t {
        ready,
        unknown, ///< as of an interface that only a start would switch on
        no_place,
        no_link
    };

    State state = State::ready;
    std::string why = {};
    /// The resource's addresses that this host has, although the agent has not added them.
    std::vector<std::string> strays = {};
};

/// `parameters` are those of ocf:mmm:vip or of ocf:heartbeat:IPaddr2.
Readiness look_at_readiness(const model::NameValues& parameters);

} // namespace mmm::vip
