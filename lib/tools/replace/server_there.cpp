// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/replace/server_there.h"

#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"

#include <algorithm>

namespace mmm::replace {

using model::InstanceRole;

ServerThere
find_server(const model::ClusterStatus& status, std::string_view resource, std::string_view host)
{
    ServerThere there;
    for (const auto& instance : status.instances) {
        if (instance.id == resource && std::ranges::contains(instance.nodes, host)) {
            there.active = true;
            there.starting = instance.role == InstanceRole::starting;
            there.stopping = instance.role == InstanceRole::stopping;
            there.failed = instance.failed;
            there.promoted = instance.role == InstanceRole::promoted ||
                             instance.role == InstanceRole::promoting ||
                             instance.role == InstanceRole::demoting;
        }
    }
    const model::ReportAttributes names{std::string(resource)};
    const auto node = std::ranges::find(status.nodes, host, &model::ClusterNode::name);
    if (node != status.nodes.end()) {
        there.state = model::parse_host_state(model::value_of(node->attributes, names.state));
        there.reason = model::parse_reason(
            model::value_of(node->attributes, model::attribute_name("why", resource)),
            model::value_of(node->attributes, names.reason));
        there.since =
            parse_number<std::int64_t>(model::value_of(node->attributes, names.since)).value_or(0);
    }
    return there;
}

} // namespace mmm::replace
