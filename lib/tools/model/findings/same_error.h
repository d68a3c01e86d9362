// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Several checks can meet the same error. Its number decides which of their findings are one. Pure.
#pragma once

#include "lib/tools/model/findings/finding.h"

#include <vector>

namespace mmm::model {

/// The worst finding of each cause quotes the server, and names all hosts that got the error. The
/// others become its effects. `findings` are in the order of their ids.
void join_by_error(std::vector<Finding>& findings);

} // namespace mmm::model
