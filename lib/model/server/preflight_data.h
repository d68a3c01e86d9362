// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Checks whether hosts have the same data, as far as table names and GTID sets show that before the
// hosts replicate. Pure.
#pragma once

#include "lib/model/server/preflight.h"

#include <string>
#include <vector>

namespace mmm::model {

/// Returns one line for each difference between `self` and its peers that replication will not
/// remove, with advice on how to copy the data. Hosts that did not list their tables are ignored.
std::vector<std::string>
data_faults(const PreflightHost& self, const std::vector<PreflightHost>& peers);

} // namespace mmm::model
