// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/cluster_settings.h"

#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/cluster/setting_advice.h"

#include <algorithm>
#include <utility>

namespace mmm::mysql {

namespace {

constexpr std::string_view provider = "mmm";
constexpr std::string_view database_agent = "ocf:mmm:mysql";
constexpr std::string_view address_agent = "ocf:mmm:vip";

/// The id in the step of a path that begins with the name: "clone[@id='reader-clone']".
std::string id_in(std::string_view path, std::string_view step)
{
    const auto label = cat("/", step, "[@id='");
    const auto begin = path.rfind(label);
    if (begin == std::string_view::npos) {
        return {};
    }
    const auto id = path.substr(begin + label.size());
    return std::string(id.substr(0, id.find('\'')));
}

/// One path for each element that is found.
Result<std::vector<std::string>> find_elements(std::string xpath, Deadline deadline)
{
    const auto found = run_program(
        {"/usr/sbin/cibadmin", "--query", "--node-path", "--xpath", std::move(xpath)}, deadline);
    RETURN_IF_ERROR(found);
    return split(found->standard_output, "\n");
}

Result<std::vector<model::ResourceDefinition>>
find_resources(std::string_view agent, Deadline deadline)
{
    const auto found = find_elements(
        cat("//primitive[@provider='", provider, "' and @type='", agent, "']"), deadline);
    RETURN_IF_ERROR(found);
    std::vector<model::ResourceDefinition> resources;
    for (const auto& line : *found) {
        if (auto resource = parse_resource_path(trim(line))) {
            resource->agent = cat("ocf:", provider, ":", agent);
            resources.push_back(std::move(*resource));
        }
    }
    return resources;
}

/// What keeps an address back until its database's promotion is through, and whether the address
/// waits for that by itself.
Result<> add_ordering(
    const model::ResourceDefinition& database,
    model::ResourceDefinition& address,
    std::vector<model::Ordering>& orderings,
    Deadline deadline)
{
    const auto orders = find_elements(
        cat("//rsc_order[@first='",
            database.clone,
            "' and @first-action='promote' and @then='",
            address.id,
            "' and @then-action='start']"),
        deadline);
    const auto named = find_elements(
        cat("//primitive[@id='",
            address.id,
            "']/instance_attributes/nvpair[@name='",
            model::writer_of,
            "' and @value='",
            database.id,
            "']"),
        deadline);
    RETURN_IF_ERROR(orders);
    RETURN_IF_ERROR(named);
    for (const auto& path : *orders) {
        if (auto id = id_in(path, "rsc_order"); !id.empty()) {
            orderings.push_back({std::move(id), database.clone, "promote", address.id, "start"});
        }
    }
    if (std::ranges::any_of(
            *named, [](const auto& path) { return !id_in(path, "nvpair").empty(); })) {
        address.parameters.emplace(model::writer_of, database.id);
    }
    return {};
}

Result<> add_orderings(model::ClusterConfiguration& configuration, Deadline deadline)
{
    for (const auto& database : configuration.resources) {
        for (auto& address : configuration.resources) {
            if (database.agent != database_agent || address.agent != address_agent) {
                continue;
            }
            RETURN_IF_ERROR(add_ordering(database, address, configuration.orderings, deadline));
        }
    }
    return {};
}

} // namespace

std::optional<model::ResourceDefinition> parse_resource_path(std::string_view path)
{
    model::ResourceDefinition resource;
    resource.id = id_in(path, "primitive");
    resource.clone = id_in(path, "clone");
    return resource.id.empty() ? std::nullopt : std::optional(std::move(resource));
}

Result<model::ClusterConfiguration> read_cluster_settings(Deadline deadline)
{
    const cluster::PacemakerTools tools;
    model::ClusterConfiguration configuration;
    for (const std::string_view name :
         {"load-threshold", "transition-delay", "priority-fencing-delay"}) {
        auto value = tools.read_cluster_option(name, deadline);
        RETURN_IF_ERROR(value);
        configuration.properties.emplace(name, std::move(*value));
    }
    for (const std::string_view agent : {"mysql", "vip"}) {
        auto resources = find_resources(agent, deadline);
        RETURN_IF_ERROR(resources);
        for (auto& resource : *resources) {
            for (const std::string_view name :
                 {"failure-timeout", "migration-threshold", "priority"}) {
                auto value = tools.read_meta_attribute(resource.id, name, deadline);
                RETURN_IF_ERROR(value);
                resource.meta.emplace(name, std::move(*value));
            }
            configuration.resources.push_back(std::move(resource));
        }
    }
    RETURN_IF_ERROR(add_orderings(configuration, deadline));
    return configuration;
}

} // namespace mmm::mysql
