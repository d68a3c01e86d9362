// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A cluster as MySQL-MMM would show it: hosts with their states, roles with their addresses, and
// the monitor's mode. Derived from Pacemaker's view. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/cluster/host_list.h"
#include "lib/model/cluster/without_replica.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

struct RoleAddress {
    /// An IP address, or the id of another agent's resource that moves with the writer.
    std::string address;
    std::vector<std::string> hosts; ///< none while nobody holds it; more than one is a fault
    bool is_resource = false;
};

/// The name of the writer's role if no resource of type ocf:mmm:vip names it.
constexpr std::string_view usual_writer_role = "writer";

/// A resource of type ocf:mmm:vip, or the writer without such a resource.
struct ClusterRole {
    std::string name; ///< id of the primitive
    /// What to move or ban: the primitive, or the clone around it. Empty without such a resource.
    std::string resource;
    bool exclusive = true;             ///< true for a primitive; a balanced role is a clone
    bool follows_promoted = false;     ///< the writer: colocated with the promoted database
    std::vector<std::string> never_on; ///< hosts that a constraint bans permanently
    std::string preferred_host;        ///< MMM's "prefer", of an exclusive role; empty for none
    /// The host chosen with set_ip, or empty. The role moves there when the cluster acts again.
    std::string set_host;
    std::vector<RoleAddress> addresses;
    /// For a writer without an address: the hosts on which the database is promoted.
    std::vector<std::string> promoted_on = {};

    /// True for the role's own resource, and for a resource that moves with the writer.
    [[nodiscard]] bool has_resource(std::string_view id) const;

    [[nodiscard]] bool is_on(std::string_view host) const;

    /// The first host that has the role, or empty.
    [[nodiscard]] std::string holder() const;
};

/// MMM's modes.
enum class MonitorMode {
    active,
    manual, ///< the writer stays where it is, also when it fails
    wait,   ///< nobody is the writer yet: a master waits for the other one
    passive ///< the cluster leaves our resources alone
};

/// "ACTIVE"
std::string_view to_text(MonitorMode mode);

/// The id of the constraint of mode MANUAL, "mmm-manual-RESOURCE". Only the hosts that it names can
/// be promoted.
std::string pin_id(std::string_view database);

/// The id of the constraint by which only the primary can be promoted while "mmm_config apply"
/// takes a running database over. The ids of that work's other elements begin with it.
constexpr std::string_view take_over_pin = "mmm-take-over";

/// The id of the constraint that names an exclusive role's preferred host: "mmm-prefer-ROLE".
std::string preference_id(std::string_view role);

/// The meta attribute of an exclusive role's resource in which set_ip stores its host.
constexpr std::string_view set_host_option = "mmm-set-host";

constexpr std::string_view is_managed_option = "is-managed";

/// The cause of PASSIVE when all our resources are unmanaged, as set_passive leaves them.
constexpr std::string_view set_passive_cause = "Admin switched to passive mode.";

struct MmmView {
    std::string database;       ///< primitive of type ocf:mmm:mysql
    std::string database_clone; ///< the clone around it, which is what can be moved
    MonitorMode mode = MonitorMode::active;
    std::string cause;               ///< why the mode is PASSIVE, in one line
    std::vector<std::string> pinned; ///< hosts that MANUAL allows as writer; empty if not pinned
    std::vector<Host> hosts;         ///< sorted bytewise by name
    std::vector<ClusterRole> roles;  ///< sorted bytewise by name
    WithoutReplicaView without_replica = {};
    ResourceDefinition definition = {};      ///< of the database
    std::vector<std::string> unmanaged = {}; ///< our resources that the cluster leaves alone

    /// The host with the promoted database; empty when there is none.
    [[nodiscard]] std::string writer() const;

    /// The external source that a standby cluster replicates from. Empty for other clusters.
    [[nodiscard]] std::string standby_of() const;
    /// `lags` are the values of the private attribute "lag", by host.
    void add_source_lags(const NameValues& lags);
    [[nodiscard]] const Host* find_host(std::string_view name) const;
    [[nodiscard]] const ClusterRole* find_role(std::string_view name) const;

    /// True for the database resource and for the resources of the roles.
    [[nodiscard]] bool has_resource(std::string_view id) const;
};

/// Returns the view of one database resource. `name` is the id of the primitive or its clone. If
/// there is only one database resource, an empty name or the cluster's name selects it too.
/// Errors: bad_on_this_host when there is none, or none of that name, or the choice is ambiguous.
Result<MmmView> view_roles(const ClusterView& view, std::string_view name);

/// Returns the host's roles, such as "reader(192.168.0.72)", sorted by role name and then by
/// address as text. A writer without an address is "writer". In PASSIVE an address is listed under
/// the host chosen with set_ip.
std::vector<std::string> roles_on(const MmmView& view, std::string_view host);

/// The names of the resources of type ocf:mmm:mysql.
std::vector<std::string> databases_in(const ClusterConfiguration& configuration);

} // namespace mmm::model
