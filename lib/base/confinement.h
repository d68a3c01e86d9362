// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// SELinux and AppArmor, as far as a database server that they confine needs help.
#pragma once

#include "lib/base/result.h"

#include <string>

namespace mmm {

/// SELinux is enabled, or AppArmor enforces a profile that is named after a database server.
bool may_confine_server();

/// Gives a directory and all in it the SELinux label of `model`. Not the label of the policy's
/// rules: a site may have labelled its own places by hand. Does nothing without SELinux.
Result<> label_like(const std::string& model, const std::string& directory);

/// Gives a new directory the SELinux label that the policy has for its path. Does nothing without
/// SELinux.
Result<> label_by_policy(const std::string& directory);

} // namespace mmm
