// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/agent_preflight.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/cluster/read_cluster_view.h"
#include "lib/model/server/error_causes.h"
#include "lib/model/server/preflight_data.h"
#include "lib/model/server/variable_table.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/configured_settings.h"
#include "lib/node/observe.h"
#include "lib/node/settings.h"
#include "lib/node/user_tables.h"
#include "lib/tools/copies/copy.h"
#include "lib/tools/copies/data_places.h"
#include "lib/tools/copies/disk_space.h"
#include "lib/tools/setup/interim_settings.h"
#include "mmm-compat/mmm_config/running_servers.h"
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
/// apply" has yet to add to the running database; nothing if there is no database.
std::optional<std::vector<std::string>>
look_at_running_database(const std::string& resource, mysql::Settings& settings)
{
    const auto view =
        cluster::read_cluster_view(cluster::PacemakerTools(), Deadline::after(patience))
            .value_or({});
    const auto database =
        std::ranges::find(view.configuration.resources, resource, &model::ResourceDefinition::id);
    if (database == view.configuration.resources.end()) {
        return std::nullopt;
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

/// Whether `other` is known to have each table of `host`.
bool has_no_other_tables(const model::PreflightHost& host, const model::PreflightHost& other)
{
    return host.settings && host.settings->tables && other.settings && other.settings->tables &&
           std::ranges::all_of(*host.settings->tables, [&](const std::string& table) {
               return contains(*other.settings->tables, table);
           });
}

/// The hosts in `joining` are about to get a copy of the data, so they may lack tables.
void foresee_copies(
    const model::PreflightHost& self,
    std::vector<model::PreflightHost>& peers,
    const std::vector<std::string>& joining)
{
    for (auto& peer : peers) {
        if ((contains(joining, self.name) && has_no_other_tables(self, peer)) ||
            (contains(joining, peer.name) && has_no_other_tables(peer, self))) {
            peer.settings->tables.reset(); // so their data is not compared
        }
    }
}

bool seems_in_use(const model::PreflightHost& host)
{
    const auto is_table = [](const std::string& name) { return name.contains('.'); };
    return host.facts && host.settings &&
           (!host.facts->read_only || host.facts->link ||
            std::ranges::any_of(
                host.settings->tables.value_or(std::vector<std::string>()), is_table));
}

/// The links, the data, the keys and unequal settings are the matter of "mmm_config apply", which
/// sees all hosts as they will be after their restarts.
void foresee_take_over(model::PreflightHost& self, std::vector<model::PreflightHost>& peers)
{
    self.facts->link.reset();
    for (auto& peer : peers) {
        if (peer.settings) {
            peer.settings->tables.reset();
            auto& variables = peer.settings->variables;
            variables.erase("auto_increment_offset");
            for (const auto& name :
                 model::differing_variables(self.settings->variables, variables)) {
                variables.erase(name);
            }
        }
    }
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
    const model::ClusterDescription& description, const std::string& name, const Outlook& outlook)
{
    const auto call = database_call(description, name);
    RETURN_IF_ERROR(call);
    auto settings = mysql::settings_of(call->parameters);
    const auto to_join = look_at_running_database(call->environment.resource, settings);
    auto joining = to_join.value_or(std::vector<std::string>());
    if (outlook.joins) {
        joining.push_back(name);
    }
    const bool may_take_over = !to_join && !outlook.joins && settings.source.empty();
    const auto foresee = [&](model::PreflightHost& self,
                             std::vector<model::PreflightHost>& peers,
                             model::PreflightSetup& setup) {
        foresee_copies(self, peers, joining);
        self.settings->variables = with_settings(self.settings->variables, outlook.settings);
        if (may_take_over && (seems_in_use(self) || std::ranges::any_of(peers, seems_in_use))) {
            foresee_take_over(self, peers);
        }
        if (outlook.waits_for_apply) {
            setup.enabled_units.clear();
        }
    };
    Findings findings;
    const auto usable = mysql::check_settings(*call, settings);
    if (!usable) {
        findings.faults.push_back(cat(name, ": ", usable.error().message));
    }
    look_at_roles(description, name, findings);
    auto report = mysql::look_at_setup(*call, settings, foresee);
    if (!report && usable) {
        return std::move(report).error();
    }
    if (report) {
        findings.faults.append_range(report->faults);
        findings.warnings = std::move(report->warnings);
    }
    return findings;
}

Result<ServerSurvey>
AgentPreflight::survey(const model::ClusterDescription& description, const std::string& host)
{
    const auto call = database_call(description, "");
    RETURN_IF_ERROR(call);
    return survey_host(mysql::settings_of(call->parameters), host);
}

Result<model::TransferLook> AgentPreflight::look_at_copy(
    const model::ClusterDescription& description,
    const std::string& name,
    const model::ServerFacts& facts,
    const AskAsRoot& ask)
{
    const auto call = database_call(description, name);
    RETURN_IF_ERROR(call);
    const auto settings = mysql::settings_of(call->parameters);
    const copies::LocalServer server{
        .binary = settings.binary,
        .config = settings.config,
        .datadir = settings.datadir,
        .socket = settings.socket,
        .pid_file = settings.pid_file,
        .user = settings.user,
        .additional_parameters = settings.additional_parameters};
    auto coming = facts;
    coming.uses_gtid = true; // "host" switches GTIDs on, unless cluster.conf forbids that
    const auto source = copies::observe_source(server, name, coming, ask, true);
    auto choice = source ? model::choose_copy_way(*source) : source.error();
    // Only a server without tables gets a copy that the plan can foresee.
    if (const auto places = copies::places_of(server);
        !places && !mysql::may_have_user_tables(settings.datadir)) {
        choice = places.error();
    }
    return model::TransferLook{
        .transfer = "plan",
        .way = choice ? std::string(model::to_text(choice->way)) : "",
        .way_reason = choice ? "" : choice.error().message,
        .data = source ? source->bytes : 0,
        .free = copies::free_bytes(settings.datadir),
        .version = facts.version};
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
                    "): if the server runs, ",
                    model::step_for_error(host.error_number, host.name),
                    "; or leave the host out: pcs node standby ",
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
