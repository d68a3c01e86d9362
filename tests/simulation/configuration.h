// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the agent reads of its parameters and of the cluster's variables. It is the same again and
// again, and takes long: once is enough.
#pragma once

#include "lib/node/parameters.h"
#include "lib/node/settings.h"
#include "tests/simulation/pacemaker.h"
#include "tests/simulation/rules.h"

#include <optional>
#include <string>
#include <string_view>

namespace simulation {

struct Configuration {
    mmm::ocf::Parameters parameters;
    mmm::mysql::Settings settings;
};

/// What the cluster hands to an action, as the agent's ocf::Variables.
struct SentVariables {
    const MetaVariables& variables;

    std::optional<std::string> operator()(std::string_view name) const;
};

Configuration configuration_of(const Rules& rules);

} // namespace simulation
