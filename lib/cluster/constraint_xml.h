// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Builds the CIB XML of our constraints.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace mmm::cluster {

/// A location constraint that allows the resource to be promoted only on these nodes.
std::string
pin_xml(std::string_view id, std::string_view resource, const std::vector<std::string>& nodes);

/// A location constraint that keeps the resource off the node.
std::string ban_xml(std::string_view id, std::string_view resource, std::string_view node);

/// Escapes text for use as an attribute value.
std::string escape_xml(std::string_view text);

} // namespace mmm::cluster
