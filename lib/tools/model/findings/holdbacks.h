// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What in Pacemaker's configuration keeps a role from a host. Pure.
#pragma once

#include "lib/tools/model/findings/finding.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// True if a role is not in its place, or a switchover was ordered.
bool awaits_pacemaker(const Observation& seen);

/// The ticket, constraint or setting that keeps a primitive from starting or from being promoted,
/// with the command that lifts it. Bans count only if `host` is given. The remark has no subject.
std::optional<Remark>
find_holdback(const Observation& seen, std::string_view primitive, std::string_view host = {});

/// The constraints that place a primitive, without the documented rules about the hosts' states.
std::vector<std::string> placing_constraints(const Observation& seen, std::string_view primitive);

/// The next step for a primitive that is not in its place for no known reason.
NextStep step_for_unplaced(const Observation& seen, std::string_view primitive);

} // namespace mmm::model
