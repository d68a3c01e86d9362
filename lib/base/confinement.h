// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// SELinux and AppArmor support for a database server that they confine.
#pragma once

#include "lib/base/result.h"

#include <string>

namespace mmm {

/// True if SELinux is enabled, or AppArmor enforces a profile named after a database server.
bool may_confine_server();

/// Gives a directory and its contents the SELinux label of `model`. The policy's label is not used,
/// because a site may have labelled its directories by hand. Does nothing without SELinux.
Result<> label_like(const std::string& model, const std::string& directory);

/// Gives a new directory the SELinux label that the policy has for its path. Does nothing without
/// SELinux.
Result<> label_by_policy(const std::string& directory);

} // namespace mmm
