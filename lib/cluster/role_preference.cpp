// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/cluster/role_preference.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/cluster/constraint_xml.h"

#include <algorithm>
#include <array>
#include <vector>

namespace mmm::cluster {

namespace {

std::string iso_time(std::int64_t seconds)
{
    return format_time(seconds, "%Y-%m-%d %H:%M:%SZ", ::gmtime_r);
}

std::vector<XmlElement>
constraints_of_tool(const XmlElement& constraints, std::string_view resource)
{
    auto found = constraints.children("rsc_location");
    std::erase_if(found, [&](const XmlElement& location) {
        return location.text("rsc") != resource || !location.text("id").starts_with("cli-");
    });
    return found;
}

} // namespace

std::string preference_id(std::string_view resource)
{
    return cat("cli-prefer-", resource);
}

std::string preference_xml(const RolePreference& preference)
{
    const auto resource = escape_xml(preference.resource);
    return cat(
        R"(<rsc_location id="cli-prefer-)",
        resource,
        R"(" rsc=")",
        resource,
        R"(" role="Promoted"><rule id="cli-prefer-rule-)",
        resource,
        R"(" score="INFINITY" boolean-op="and"><expression id="cli-prefer-expr-)",
        resource,
        R"(" attribute="#uname" operation="eq" value=")",
        escape_xml(preference.node),
        R"(" type="string"/><date_expression id="cli-prefer-lifetime-end-)",
        resource,
        R"(" operation="lt" end=")",
        iso_time(preference.until),
        R"("/></rule></rsc_location>)");
}

bool has_constraint_of_tool(const XmlElement& constraints, std::string_view resource)
{
    return !constraints_of_tool(constraints, resource).empty();
}

bool has_only_preference(
    const XmlElement& constraints, std::string_view resource, std::string_view node)
{
    const auto found = constraints_of_tool(constraints, resource);
    if (found.size() != 1 || found.front().text("id") != preference_id(resource)) {
        return false;
    }
    const auto rule = found.front().child("rule");
    const auto expression = rule ? rule->child("expression") : std::nullopt;
    return expression && expression->text("value") == node;
}

} // namespace mmm::cluster
