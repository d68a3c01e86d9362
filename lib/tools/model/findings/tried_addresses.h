// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Findings from what the hosts have tried as clients (lib/model/host/client_tries.h). Each is a
// part of the rule whose code it gets. Pure.
#pragma once

#include "lib/tools/model/findings/rule.h"

namespace mmm::model {

/// The writer's server refuses new clients or their writes, for whatever reason.
void add_refusal_of_clients(Review& at, const Host& writer);

/// The writer's address is on a second machine, or serves no host that tries it.
void add_troubles_of_writers_address(Review& at, const Host& writer);

/// The same for a reader address; and the writer's address fails for some hosts only.
void add_troubles_of_other_addresses(Review& at);

/// What a host only remarks.
void add_remarks(Review& at, const Host& host);

} // namespace mmm::model
