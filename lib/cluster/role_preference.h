// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The constraint that moves a promoted role to a host for a limited time. It is the same one that
// "crm_resource --move --promoted --lifetime" writes. So operators recognise it, and crm_resource
// can remove it.
#pragma once

#include "lib/cluster/xml_document.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace mmm::cluster {

struct RolePreference {
    std::string resource;
    std::string node;
    std::int64_t until = 0; ///< seconds since the epoch
};

std::string preference_id(std::string_view resource);
std::string preference_xml(const RolePreference& preference);

/// True if crm_resource has added a constraint for the resource. crm_resource changes or removes
/// some of its constraints when it adds another one.
bool has_constraint_of_tool(const XmlElement& constraints, std::string_view resource);

/// True if the preference for `node` is the resource's only constraint of that kind.
bool has_only_preference(
    const XmlElement& constraints, std::string_view resource, std::string_view node);

} // namespace mmm::cluster
