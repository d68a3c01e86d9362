// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/host_requests.h"

#include "lib/base/cat.h"
#include "lib/base/random_word.h"
#include "lib/base/wait.h"
#include "lib/cluster/cib_description.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/tools/adapters/temporary_resources.h"
#include "lib/tools/setup/leave_plan.h"

#include <optional>

namespace mmm::config_tool {

namespace {

Result<std::vector<std::string>> requests_in(const std::string& cib)
{
    const auto configuration = cluster::parse_cib(cib);
    RETURN_IF_ERROR(configuration);
    std::vector<std::string> ids;
    for (const auto& each : configuration->resources) {
        if (is_host_request(each)) {
            ids.push_back(each.clone.empty() ? each.id : each.clone);
        }
    }
    return ids;
}

/// Why the host has failed, an empty text if it has succeeded, or nothing while it works.
std::optional<std::string>
answer_of(ConfigCluster& cluster, const std::string& name, const std::string& attempt)
{
    const auto answer = cluster::PacemakerTools().read_node_attribute(
        attempt, name, Deadline::after(std::chrono::minutes(2)));
    if (answer && !answer->empty()) {
        return *answer == leave_done ? "" : *answer;
    }
    const auto status = cluster.read_status();
    if (!status) {
        return status.error().message;
    }
    for (const auto& failure : status->failures) {
        if (failure.node == name && failure.resource.starts_with(attempt)) {
            return cat(
                "ocf:mmm:transfer has failed (",
                failure.reason,
                "); each host needs this version of mmm-ha-tools");
        }
    }
    const auto* node = status->find_node(name);
    if (node == nullptr || !node->online || node->standby) {
        return "it is offline or in standby; bring it back, or take it out of the cluster";
    }
    return std::nullopt;
}

} // namespace

Result<> send_request(
    ConfigCluster& cluster,
    const HostRequest& request,
    const std::string& cib,
    const std::string& changed)
{
    constexpr std::chrono::milliseconds pause{250};
    const auto attempt = cat(request.name, "-", random_word(6));
    auto parameters = request.database.parameters;
    parameters["work"] = request.work;
    parameters["transfer"] = attempt;
    parameters["to"] = "-"; // the agent requires it, but no host gets data
    parameters["database"] = request.database.id;
    parameters["hosts"] = join(request.hosts, " ");
    const auto earlier = requests_in(cib);
    RETURN_IF_ERROR(earlier);
    const auto wanted = cluster::add_temporary(
        changed, {{attempt, "transfer", parameters, request.hosts}}, *earlier);
    RETURN_IF_ERROR(wanted);
    RETURN_IF_ERROR(cluster.change_cib(cib, *wanted));
    const auto deadline = Deadline::after(request.limit);
    std::vector<std::string> faults;
    for (const auto& name : request.hosts) {
        const auto fault = ask_until(
                               deadline,
                               pause,
                               [&] { return answer_of(cluster, name, attempt); },
                               [](const auto& answer) { return answer.has_value(); })
                               .value_or("it does not answer");
        if (!fault.empty()) {
            faults.push_back(cat(name, ": ", fault));
        }
    }
    return faults.empty() ? Result<>() : Error{Errc::refused, join(faults, "; ")};
}

Result<> drop_requests(ConfigCluster& cluster)
{
    const auto cib = cluster.read_cib();
    const auto ids = cib ? requests_in(*cib) : cib.error();
    const auto changed = ids ? cluster::remove_temporary(*cib, *ids) : ids.error();
    RETURN_IF_ERROR(changed);
    return cluster.change_cib(*cib, *changed);
}

} // namespace mmm::config_tool
