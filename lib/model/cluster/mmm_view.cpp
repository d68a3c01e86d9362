// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/cluster/mmm_view.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/cluster/waiting_promotion.h"
#include "lib/model/host/admin_order.h"
#include "lib/model/host/host_state.h"
#include "lib/model/stored/stored_state.h"

#include <algorithm>
#include <array>
#include <utility>

namespace mmm::model {

namespace {

constexpr std::string_view database_agent = "ocf:mmm:mysql";
constexpr std::string_view address_agent = "ocf:mmm:vip";

Result<const ResourceDefinition*>
choose_database(const ClusterConfiguration& configuration, std::string_view name)
{
    std::vector<const ResourceDefinition*> all;
    for (const auto& definition : configuration.resources) {
        if (definition.agent == database_agent) {
            if (!name.empty() && definition.is_named(name)) {
                return &definition;
            }
            all.push_back(&definition);
        }
    }
    if (all.empty()) {
        return Error{
            Errc::bad_on_this_host,
            cat("no resource of type ", database_agent, " is configured in this cluster")};
    }
    const auto cluster_name = value_of(configuration.properties, "cluster-name");
    if (!name.empty() && name != cluster_name) {
        return Error{
            Errc::bad_on_this_host,
            cat("\"",
                name,
                "\" is neither this cluster (\"",
                cluster_name,
                "\") nor a resource of type ",
                database_agent,
                " in it")};
    }
    if (all.size() > 1) {
        const auto ids = databases_in(configuration);
        return Error{
            Errc::bad_on_this_host,
            cat("several resources of type ",
                database_agent,
                " are configured in this cluster (",
                join(ids, ", "),
                "); choose one with mmm_control @",
                ids.front(),
                " ...")};
    }
    return all.front();
}

// ------------------------------------------------------------------------------------------ roles

bool holds_addresses(const ResourceInstance& instance)
{
    return instance.role == InstanceRole::started || instance.role == InstanceRole::stopping;
}

std::vector<RoleAddress>
read_addresses(const ClusterView& view, const ResourceDefinition& definition)
{
    std::vector<RoleAddress> addresses;
    for (const auto& word : split(value_of(definition.parameters, "ip"), ", \t\r\n")) {
        addresses.push_back(RoleAddress{.address = word.substr(0, word.find('/')), .hosts = {}});
    }
    for (const auto& instance : view.status.instances) {
        if (instance.id != definition.id || !holds_addresses(instance)) {
            continue;
        }
        for (std::size_t i = 0; i < addresses.size(); ++i) {
            if (!instance.number || std::cmp_equal(*instance.number, i)) {
                auto& hosts = addresses[i].hosts;
                hosts.append_range(instance.nodes);
            }
        }
    }
    return addresses;
}

bool ties_to_promoted(
    const Colocation& colocation,
    const ResourceDefinition& resource,
    const ResourceDefinition& database)
{
    const bool of_resource = colocation.resource == resource.id ||
                             (!resource.group.empty() && colocation.resource == resource.group);
    return of_resource && database.is_named(colocation.with) && colocation.with_promoted &&
           colocation.together;
}

bool follows_promoted(
    const ClusterConfiguration& configuration,
    const ResourceDefinition& role,
    const ResourceDefinition& database)
{
    return std::ranges::any_of(configuration.colocations, [&](const Colocation& colocation) {
        return ties_to_promoted(colocation, role, database);
    });
}

/// A resource of another agent that must run where the writer is. A move would wait in vain for one
/// that may run elsewhere, or that an operator has disabled.
bool is_writers_own(
    const ClusterConfiguration& configuration,
    const ResourceDefinition& resource,
    const ResourceDefinition& database)
{
    return resource.agent != address_agent && resource.clone.empty() &&
           to_lower(value_of(resource.meta, "target-role")) != "stopped" &&
           std::ranges::any_of(configuration.colocations, [&](const Colocation& colocation) {
               return ties_to_promoted(colocation, resource, database) && !colocation.advisory;
           });
}

std::vector<RoleAddress>
read_writers_resources(const ClusterView& view, const ResourceDefinition& database)
{
    std::vector<RoleAddress> found;
    for (const auto& resource : view.configuration.resources) {
        if (!is_writers_own(view.configuration, resource, database)) {
            continue;
        }
        auto& hosts = found.emplace_back(RoleAddress{resource.id, {}, true}).hosts;
        for (const auto& instance : view.status.instances) {
            if (instance.id == resource.id && holds_addresses(instance) && !instance.failed) {
                hosts.append_range(instance.nodes);
            }
        }
    }
    return found;
}

/// Whether a constraint ties a role to that database: to its instances, or to what its hosts
/// report.
bool is_tied(
    const ClusterConfiguration& configuration,
    const ResourceDefinition& role,
    const ResourceDefinition& database)
{
    const ReportAttributes reported(database.id);
    const std::array names{reported.state, reported.checks, attribute_name("admin", database.id)};
    const auto is_role = [&role](std::string_view resource) {
        return role.is_named(resource) || (!role.group.empty() && role.group == resource);
    };
    return std::ranges::any_of(
               configuration.colocations,
               [&](const Colocation& colocation) {
                   return is_role(colocation.resource) && database.is_named(colocation.with);
               }) ||
           std::ranges::any_of(configuration.locations, [&](const Location& location) {
               return is_role(location.resource) &&
                      std::ranges::find_first_of(location.attributes, names) !=
                          location.attributes.end();
           });
}

/// A role that no constraint ties to any database is everybody's.
bool is_of_another(
    const ClusterConfiguration& configuration,
    const ResourceDefinition& role,
    const ResourceDefinition& database)
{
    return !is_tied(configuration, role, database) &&
           std::ranges::any_of(configuration.resources, [&](const ResourceDefinition& other) {
               return other.agent == database_agent && other.id != database.id &&
                      is_tied(configuration, role, other);
           });
}

std::string find_preferred_host(const ClusterConfiguration& configuration, std::string_view role)
{
    const auto& all = configuration.locations;
    const auto found = std::ranges::find(all, preference_id(role), &Location::id);
    return found == all.end() || !found->preferred ? std::string{} : found->node;
}

std::vector<std::string>
find_never_on(const ClusterConfiguration& configuration, const ResourceDefinition& role)
{
    std::vector<std::string> hosts;
    for (const auto& location : configuration.locations) {
        if (role.is_named(location.resource) && location.never && location.any_role &&
            !location.id.starts_with("cli-ban-")) {
            hosts.push_back(location.node);
        }
    }
    return hosts;
}

std::vector<ClusterRole>
read_address_roles(const ClusterView& view, const ResourceDefinition& database)
{
    std::vector<ClusterRole> roles;
    for (const auto& definition : view.configuration.resources) {
        if (definition.agent != address_agent ||
            is_of_another(view.configuration, definition, database)) {
            continue;
        }
        const bool exclusive = definition.clone.empty();
        roles.push_back(
            ClusterRole{
                .name = definition.id,
                .resource = exclusive ? definition.id : definition.clone,
                .exclusive = exclusive,
                .follows_promoted =
                    exclusive && follows_promoted(view.configuration, definition, database),
                .never_on = find_never_on(view.configuration, definition),
                .preferred_host = exclusive ? find_preferred_host(view.configuration, definition.id)
                                            : std::string{},
                .set_host = exclusive ? value_of(definition.meta, set_host_option) : std::string{},
                .addresses = read_addresses(view, definition)});
    }
    std::ranges::sort(roles, {}, &ClusterRole::name);
    return roles;
}

/// The writer exists without ocf:mmm:vip, too, unless another role has its name.
void complete_writer(
    const ClusterView& view,
    const ResourceDefinition& database,
    const std::vector<Host>& hosts,
    std::vector<ClusterRole>& roles)
{
    auto writer = std::ranges::find_if(roles, &ClusterRole::follows_promoted);
    const bool has_address = writer != roles.end();
    if (!has_address) {
        if (std::ranges::contains(roles, usual_writer_role, &ClusterRole::name)) {
            return;
        }
        ClusterRole role;
        role.name = usual_writer_role;
        role.follows_promoted = true;
        role.preferred_host = find_preferred_host(view.configuration, role.name);
        writer = roles.insert(roles.end(), std::move(role));
    }
    for (auto& resource : read_writers_resources(view, database)) {
        writer->addresses.push_back(std::move(resource));
    }
    for (const auto& host : hosts) {
        if (!has_address && writer->addresses.empty() && host.promoted) {
            writer->promoted_on.push_back(host.name);
        }
    }
}

/// The writer's address is started before the promotion begins, and comes up only after it.
bool is_still_replica(
    const ClusterStatus& status, std::string_view database, const std::string& host)
{
    return std::ranges::any_of(status.instances, [&](const ResourceInstance& instance) {
        return instance.id == database && instance.managed && contains(instance.nodes, host) &&
               (instance.role == InstanceRole::unpromoted ||
                instance.role == InstanceRole::starting);
    });
}

std::vector<ClusterRole> read_roles(
    const ClusterView& view, const ResourceDefinition& database, const std::vector<Host>& hosts)
{
    auto roles = read_address_roles(view, database);
    complete_writer(view, database, hosts, roles);
    const bool has_writer = std::ranges::any_of(hosts, &Host::promoted);
    for (auto& role : roles) {
        for (auto& address : role.addresses) {
            std::erase_if(address.hosts, [&](const std::string& host) {
                return role.follows_promoted &&
                       (waits_for_promotion(view.status, database.id, host) ||
                        (!has_writer && is_still_replica(view.status, database.id, host)));
            });
        }
    }
    std::ranges::sort(roles, {}, &ClusterRole::name);
    return roles;
}

// -------------------------------------------------------------------------------------------- mode

bool is_maintained(const ClusterStatus& status, const ResourceInstance& instance)
{
    return std::ranges::any_of(status.nodes, [&](const ClusterNode& node) {
        return node.maintenance && contains(instance.nodes, node.name);
    });
}

/// A node in maintenance makes no resource unmanaged as a whole.
void find_unmanaged(const ClusterView& view, MmmView& roles)
{
    bool is_any_managed = false;
    for (const auto& instance : view.status.instances) {
        if (!roles.has_resource(instance.id) || is_maintained(view.status, instance)) {
            continue;
        }
        const auto& name = instance.collection.empty() ? instance.id : instance.collection;
        is_any_managed = is_any_managed || instance.managed;
        if (!instance.managed && !contains(roles.unmanaged, name)) {
            roles.unmanaged.push_back(name);
        }
    }
    if (view.status.maintenance_mode) {
        roles.cause = "The cluster is in maintenance mode (maintenance-mode=true).";
    } else if (!roles.unmanaged.empty()) {
        roles.cause =
            is_any_managed
                ? cat("Resource ", roles.unmanaged.front(), " is unmanaged (is-managed=false).")
                : std::string(set_passive_cause);
    }
}

bool waits_for_other_master(const MmmView& roles)
{
    return std::ranges::none_of(roles.hosts, &Host::promoted) &&
           std::ranges::any_of(roles.hosts, [](const Host& host) {
               return host.running && host.why() == HostReason::other_master;
           });
}

void judge_mode(const ClusterView& view, MmmView& roles)
{
    const auto& locations = view.configuration.locations;
    const auto pin = std::ranges::find(locations, pin_id(roles.database), &Location::id);
    if (pin != locations.end()) {
        roles.pinned = pin->only_nodes;
    }
    find_unmanaged(view, roles);
    if (!roles.cause.empty()) {
        roles.mode = MonitorMode::passive;
    } else if (waits_for_other_master(roles)) {
        roles.mode = MonitorMode::wait;
    } else {
        roles.mode = roles.pinned.empty() ? MonitorMode::active : MonitorMode::manual;
    }
}

/// Where the address is, or in PASSIVE where set_ip has put it.
bool is_shown_on(
    const MmmView& view, const ClusterRole& role, const RoleAddress& address, std::string_view host)
{
    const bool set = view.mode == MonitorMode::passive && !role.set_host.empty();
    return set ? role.set_host == host : contains(address.hosts, host);
}

} // namespace

std::string_view to_text(MonitorMode mode)
{
    return std::array{"ACTIVE", "MANUAL", "WAIT", "PASSIVE"}.at(static_cast<std::size_t>(mode));
}

std::string pin_id(std::string_view database)
{
    return cat("mmm-manual-", database);
}

std::string preference_id(std::string_view role)
{
    return cat("mmm-prefer-", role);
}

bool ClusterRole::has_resource(std::string_view id) const
{
    return (!resource.empty() && id == name) ||
           std::ranges::any_of(addresses, [id](const RoleAddress& address) {
               return address.is_resource && address.address == id;
           });
}

bool ClusterRole::is_on(std::string_view host) const
{
    return contains(promoted_on, host) ||
           std::ranges::any_of(addresses, [host](const RoleAddress& address) {
               return contains(address.hosts, host);
           });
}

std::string ClusterRole::holder() const
{
    for (const auto& address : addresses) {
        if (!address.hosts.empty()) {
            return address.hosts.front();
        }
    }
    return promoted_on.empty() ? std::string() : promoted_on.front();
}

std::string MmmView::writer() const
{
    const auto found = std::ranges::find_if(hosts, &Host::promoted);
    return found == hosts.end() ? std::string() : found->name;
}

std::string MmmView::standby_of() const
{
    const auto follows =
        std::ranges::find_if(hosts, [](const Host& host) { return !host.source.empty(); });
    return follows == hosts.end() || std::ranges::any_of(hosts, &Host::promoted) ? std::string()
                                                                                 : follows->source;
}

void MmmView::add_source_lags(const NameValues& lags)
{
    for (auto& host : hosts) {
        if (!host.source.empty()) {
            host.source_lag = parse_number<std::int64_t>(value_of(lags, host.name));
        }
    }
}

const Host* MmmView::find_host(std::string_view name) const
{
    const auto found = std::ranges::find(hosts, name, &Host::name);
    return found == hosts.end() ? nullptr : &*found;
}

const ClusterRole* MmmView::find_role(std::string_view name) const
{
    const auto found = std::ranges::find(roles, name, &ClusterRole::name);
    return found == roles.end() ? nullptr : &*found;
}

bool MmmView::has_resource(std::string_view id) const
{
    return id == database || std::ranges::any_of(roles, [id](const ClusterRole& role) {
               return role.has_resource(id);
           });
}

Result<MmmView> view_roles(const ClusterView& view, std::string_view name)
{
    const auto database = choose_database(view.configuration, name);
    RETURN_IF_ERROR(database);
    MmmView roles;
    roles.database = (*database)->id;
    roles.definition = **database;
    roles.database_clone = (*database)->clone.empty() ? roles.database : (*database)->clone;
    roles.hosts = list_hosts(view, **database);
    roles.roles = read_roles(view, **database, roles.hosts);
    judge_mode(view, roles);
    roles.without_replica = view_without_replica(view, **database);
    return roles;
}

std::vector<std::string> roles_on(const MmmView& view, std::string_view host)
{
    std::vector<std::pair<std::string, std::string>> held;
    for (const auto& role : view.roles) {
        for (const auto& address : role.addresses) {
            if (is_shown_on(view, role, address, host)) {
                held.emplace_back(role.name, address.address);
            }
        }
        if (contains(role.promoted_on, host)) {
            held.emplace_back(role.name, "");
        }
    }
    std::ranges::sort(held);
    std::vector<std::string> texts;
    texts.reserve(held.size());
    for (const auto& [role, address] : held) {
        texts.push_back(address.empty() ? role : cat(role, "(", address, ")"));
    }
    return texts;
}

std::vector<std::string> databases_in(const ClusterConfiguration& configuration)
{
    std::vector<std::string> names;
    for (const auto& resource : configuration.resources) {
        if (resource.agent == database_agent) {
            names.push_back(resource.id);
        }
    }
    return names;
}

} // namespace mmm::model
