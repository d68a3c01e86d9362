// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/agent_preflight.h"

#include "lib/base/cat.h"
#include "lib/cluster/read_cluster_view.h"
#include "lib/model/server/preflight_data.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/configured_settings.h"
#include "lib/node/observe.h"
#include "lib/node/settings.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/host_setup.h"
#include "ocf-agent/mysql/server/check_settings.h"
#include "ocf-agent/vip/actions.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

constexpr std::chrono::seconds patience{30};

/// As the cluster will hand the parameters to the agent.
ocf::Variables variables_of(const model::ResourceSpec& resource, const std::string& name)
{
    return [&resource, name](std::string_view variable) -> std::optional<std::string> {
        constexpr std::string_view prefix = "OCF_RESKEY_";
        if (variable == "OCF_RESOURCE_INSTANCE") {
            return resource.id;
        }
        if (variable == "OCF_RESKEY_CRM_meta_on_node") {
            return name;
        }
        const auto* value =
            variable.starts_with(prefix)
                ? model::find_pair(resource.parameters, variable.substr(prefix.size()))
                : nullptr;
        return value == nullptr ? std::nullopt : std::optional(*value);
    };
}

ocf::Call
call_of(const model::ResourceSpec& resource, const ocf::Agent& agent, const std::string& name)
{
    const auto variables = variables_of(resource, name);
    return {
        ocf::read_environment("validate-all", variables),
        ocf::Parameters::read(agent.parameters, variables),
        Deadline::after(patience)};
}

Result<ocf::Call>
database_call(const model::ClusterDescription& description, const std::string& name)
{
    const auto database =
        std::ranges::find(description.resources, "ocf:mmm:mysql", &model::ResourceSpec::agent);
    if (database == description.resources.end()) {
        return Error{Errc::internal, "the configuration has no database resource"};
    }
    return call_of(*database, mysql::agent(), name);
}

/// Takes the lease, which an operator may have set with pcs. Returns the hosts that "mmm_config
/// apply" has yet to add to the running database.
std::vector<std::string>
look_at_running_database(const std::string& resource, mysql::Settings& settings)
{
    const auto view =
        cluster::read_cluster_view(cluster::PacemakerTools(), Deadline::after(patience))
            .value_or({});
    const auto database =
        std::ranges::find(view.configuration.resources, resource, &model::ResourceDefinition::id);
    if (database == view.configuration.resources.end()) {
        return {};
    }
    settings.lease = mysql::configured_settings(*database).lease;
    std::vector<std::string> joining;
    for (const auto& [host, address] : settings.host_map) {
        if (view.status.find_node(host) == nullptr ||
            !view.configuration.permanent(host, model::attribute_name("mmm-joining")).empty()) {
            joining.push_back(host);
        }
    }
    return joining;
}

/// Whether this host could have the addresses of each role.
void look_at_roles(
    const model::ClusterDescription& description,
    const std::string& name,
    Preflight::Findings& findings)
{
    for (const auto& resource : description.resources) {
        if (resource.agent != "ocf:mmm:vip") {
            continue;
        }
        const auto outcome = vip::validate_all(call_of(resource, vip::agent(), name));
        if (outcome.reason) {
            findings.faults.push_back(cat(name, ": role ", resource.id, ": ", *outcome.reason));
        }
    }
}

} // namespace

Result<Preflight::Findings> AgentPreflight::look(
    const model::ClusterDescription& description, const std::string& name, bool joins)
{
    const auto call = database_call(description, name);
    RETURN_IF_ERROR(call);
    auto settings = mysql::settings_of(call->parameters);
    auto joining = look_at_running_database(call->environment.resource, settings);
    if (joins) {
        joining.push_back(name);
    }
    Findings findings;
    const auto usable = mysql::check_settings(*call, settings);
    if (!usable) {
        findings.faults.push_back(cat(name, ": ", usable.error().message));
    }
    look_at_roles(description, name, findings);
    auto report = mysql::look_at_setup(*call, settings, joining);
    if (!report && usable) {
        return std::move(report).error();
    }
    if (report) {
        findings.faults.insert(findings.faults.end(), report->faults.begin(), report->faults.end());
        findings.warnings = std::move(report->warnings);
    }
    return findings;
}

Result<Preflight::Comparison> AgentPreflight::compare_data(
    const model::ClusterDescription& description, const std::vector<std::string>& hosts)
{
    const auto call = database_call(description, "");
    RETURN_IF_ERROR(call);
    const auto seen = mysql::observe_for_preflight(
        mysql::settings_of(call->parameters), hosts, Deadline::after(patience));
    const auto first = std::ranges::find_if(
        seen, [](const model::PreflightHost& host) { return host.unreachable.empty(); });
    Comparison comparison;
    if (first == seen.end()) {
        return comparison; // the servers have been stopped
    }
    for (const auto& host : seen) {
        if (!host.unreachable.empty()) {
            comparison.silent.push_back(
                cat("the server of ",
                    host.name,
                    " does not answer, so its data could not be compared with the other hosts' (",
                    host.unreachable,
                    "): check that the server runs, its bind_address, and firewalls; or leave the "
                    "host out: pcs node standby ",
                    host.name));
        }
    }
    for (const auto& line : model::data_faults(*first, {first + 1, seen.end()})) {
        comparison.differences.push_back(cat(first->name, " ", line));
    }
    return comparison;
}

Result<model::ServerFacts>
AgentPreflight::ask_server(const model::ResourceDefinition& database, const std::string& host)
{
    const auto settings = mysql::configured_settings(database);
    const auto server =
        mysql::connect_host(settings, host, Deadline::after(settings.login_timeout()));
    RETURN_IF_ERROR(server);
    return (*server)->read_facts();
}

} // namespace mmm::config_tool
