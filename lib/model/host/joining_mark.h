// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The value of the node attribute mmm-joining.
#pragma once

#include <string_view>

namespace mmm::model {

/// The host's server is not started. Whatever gives the host its data removes the attribute.
/// Versions up to 0.6.0 wrote "1", and could leave that on a host that has long had its data.
constexpr std::string_view awaits_data = "awaits-data";

} // namespace mmm::model
