// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Decides which of a server's settings may be shown. Plugins bring secrets under any name, so a
// value counts as secret unless it is known to be harmless. Pure.
#pragma once

#include <string_view>

namespace mmm::model {

/// True if the name says that its value is a password, key or token.
bool has_secret_name(std::string_view name);

/// True for a switch, and unless the name says that it is a secret, for a number and for a plain
/// value of a setting that is known to hold a choice, a name or a path.
bool is_harmless_setting(std::string_view name, std::string_view value);

} // namespace mmm::model
