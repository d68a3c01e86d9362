// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Pacemaker's command-line tools as functions. No XML library here: resource agents link this, and
// each millisecond of their start-up counts.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/base/subprocess.h"
#include "lib/cluster/broker_message.h"
#include "lib/model/host/node_history.h"
#include "lib/model/term/record_epoch.h"

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::cluster {

/// Which instances of a resource a location command applies to.
enum class Scope { all_instances, promoted_only };

/// The resource, and optionally the host, that a crm_resource command applies to.
struct Location {
    std::string resource;
    std::string node; ///< empty for clear_resource(): all nodes
    Scope scope = Scope::all_instances;
    /// Pacemaker ignores the constraint after this time. Empty for no limit.
    std::optional<std::chrono::seconds> lifetime = {};
};

struct ListedNode {
    std::string name;
    bool is_member = false; ///< is in this node's partition, according to Corosync

    bool operator==(const ListedNode&) const = default;
};

/// Runs Pacemaker's tools by argument list. Every call costs 7 to 16 ms, most of it dynamic
/// linking, and is killed at its deadline (a tool started while the daemons come up may spin).
/// Requests that agents make often go to mmm_broker first, if it runs.
/// Errors: unreachable (Pacemaker does not run here), timeout, no_permission, missing_software,
/// unsupported (an option that this Pacemaker does not know), refused (no quorum, or unsafe),
/// tool_failed with the tool's message.
class PacemakerTools {
public:
    /// Finds the tools in `directory`, which only tests replace.
    explicit PacemakerTools(std::string directory = "/usr/sbin");

    /// Writes a transient node attribute of this node, or of `node`. The value reaches the status
    /// section a moment after the call, and causes a scheduler run if it is new.
    /// There is no call for several attributes: attrd_updater takes one name.
    /// A `dampening` stays in force for all later changes of the attribute. They reach the status
    /// section after that delay, together with changes made meanwhile. With 0 they are written at
    /// once.
    [[nodiscard]] Result<> set_node_attribute(
        std::string_view name,
        std::string_view value,
        Deadline deadline,
        std::string_view node = {},
        std::optional<std::chrono::milliseconds> dampening = {}) const;

    /// Deletes a transient node attribute. It is no error if the attribute is not set.
    [[nodiscard]] Result<> delete_node_attribute(
        std::string_view name, Deadline deadline, std::string_view node = {}) const;

    /// The value of a node attribute; empty when it is not set.
    [[nodiscard]] Result<std::string>
    read_node_attribute(std::string_view name, std::string_view node, Deadline deadline) const;

    /// Returns the values of a transient node attribute by node, for all nodes that have it.
    [[nodiscard]] Result<std::map<std::string, std::string, std::less<>>>
    read_attribute_of_all(std::string_view name, Deadline deadline) const;

    /// Writes a node attribute that only the attribute daemons know. It never reaches the CIB, so
    /// it disturbs no transition. It disappears when the node leaves the cluster. Read and delete
    /// it like a transient attribute.
    [[nodiscard]] Result<> set_private_attribute(
        std::string_view name,
        std::string_view value,
        Deadline deadline,
        std::string_view node = {}) const;

    /// Writes a node attribute into the cluster's configuration, so it is as durable as the CIB. A
    /// new value makes the scheduler run and aborts a running transition. (A cluster property would
    /// work too, but each change of a property makes the controller pause for a second.)
    [[nodiscard]] Result<> set_permanent_attribute(
        std::string_view name,
        std::string_view value,
        std::string_view node,
        Deadline deadline) const;

    /// Empty when it is not set.
    [[nodiscard]] Result<std::string>
    read_permanent_attribute(std::string_view name, std::string_view node, Deadline deadline) const;

    /// Returns the value that the scheduler sees: the one in the CIB, not the attribute daemon's.
    /// Empty when it is not set.
    [[nodiscard]] Result<std::string>
    read_transient_attribute(std::string_view name, std::string_view node, Deadline deadline) const;

    /// Makes the attribute daemon write all its attributes to the CIB again.
    [[nodiscard]] Result<> refresh_attributes(Deadline deadline) const;

    /// It is no error if the attribute is not set.
    [[nodiscard]] Result<> delete_permanent_attribute(
        std::string_view name, std::string_view node, Deadline deadline) const;

    /// The name of the designated coordinator.
    [[nodiscard]] Result<std::string> read_coordinator(Deadline deadline) const;

    /// True if this node's partition has quorum.
    [[nodiscard]] Result<bool> has_quorum(Deadline deadline) const;

    /// Sets the promotion score of the resource. For an anonymous clone, pass the name of the
    /// primitive without an instance number. The scheduler clamps the score to +-1000000.
    [[nodiscard]] Result<> set_promotion_score(
        std::string_view resource,
        int score,
        Deadline deadline,
        std::string_view node = {},
        std::optional<std::chrono::milliseconds> dampening = {}) const;

    /// Deletes the promotion score. Pacemaker demotes a promoted instance that has none.
    [[nodiscard]] Result<> delete_promotion_score(
        std::string_view resource, Deadline deadline, std::string_view node = {}) const;

    /// Returns the promotion scores by node, as the scheduler sees them. Empty without mmm_broker:
    /// with the tools, reading the whole status is just as fast.
    [[nodiscard]] std::optional<std::map<std::string, int, std::less<>>>
    read_promotion_scores(std::string_view resource, Deadline deadline) const;

    /// True if the ticket is granted. The cluster forgets its tickets when all its nodes stop.
    [[nodiscard]] Result<bool> has_ticket(std::string_view ticket, Deadline deadline) const;

    /// Grants or revokes the ticket.
    [[nodiscard]] Result<>
    set_ticket(std::string_view ticket, bool is_granted, Deadline deadline) const;

    /// An option of the whole cluster ("maintenance-mode"); empty when it is not set.
    [[nodiscard]] Result<std::string>
    read_cluster_option(std::string_view name, Deadline deadline) const;

    /// crm_mon's whole status of the cluster as XML, inactive resources and attributes included.
    [[nodiscard]] Result<std::string> read_status_xml(Deadline deadline) const;

    /// The configuration section of the CIB as XML.
    [[nodiscard]] Result<std::string> read_configuration_xml(Deadline deadline) const;

    /// True when the controller of the designated coordinator `dc` has nothing to do: no
    /// transition runs and none is being computed.
    [[nodiscard]] Result<bool> is_idle(std::string_view dc, Deadline deadline) const;

    /// All nodes of the cluster, including offline ones.
    [[nodiscard]] Result<std::vector<ListedNode>> read_nodes(Deadline deadline) const;

    /// Asks the node's controller whether it has joined the cluster. Corosync delivers messages in
    /// order, so a node that says yes has received every earlier configuration change made here.
    [[nodiscard]] Result<bool> has_joined(std::string_view node, Deadline deadline) const;

    /// True if the node was fenced or shut down cleanly, and has not rejoined since.
    [[nodiscard]] Result<bool> is_down(std::string_view node, Deadline deadline) const;

    [[nodiscard]] Result<model::NodeHistory>
    read_node_history(std::string_view node, std::string_view resource, Deadline deadline) const;

    /// True if a device of type fence_mmm asks no status program, and so takes silence for "off".
    [[nodiscard]] Result<bool> fences_by_silence(Deadline deadline) const;

    /// Adds a constraint that prefers the node. Pacemaker refuses when the resource is there
    /// already.
    [[nodiscard]] Result<> move_resource(const Location& location, Deadline deadline) const;

    /// Adds a constraint that keeps the resource off the node.
    [[nodiscard]] Result<> ban_resource(const Location& location, Deadline deadline) const;

    /// Removes the constraints that move_resource() and ban_resource() added.
    [[nodiscard]] Result<> clear_resource(const Location& location, Deadline deadline) const;

    /// Writes a meta attribute of the resource. In a clone it is written to the clone, if the clone
    /// already has the attribute or the resource does not.
    [[nodiscard]] Result<> set_meta_attribute(
        std::string_view resource,
        std::string_view name,
        std::string_view value,
        Deadline deadline) const;

    /// Returns the value in force for the resource, even if it is set on the enclosing clone. Empty
    /// when it is not set.
    [[nodiscard]] Result<std::string>
    read_meta_attribute(std::string_view resource, std::string_view name, Deadline deadline) const;

    /// It is no error if the attribute is not set.
    [[nodiscard]] Result<> delete_meta_attribute(
        std::string_view resource, std::string_view name, Deadline deadline) const;

    /// The CIB's admin_epoch and the cluster properties mmm-epoch and mmm-term-RESOURCE, all in one
    /// step. An empty RecordEpoch::last_term is not written.
    [[nodiscard]] Result<model::RecordEpoch>
    read_epoch(std::string_view resource, Deadline deadline) const;
    [[nodiscard]] Result<> write_epoch(
        const model::RecordEpoch& epoch, std::string_view resource, Deadline deadline) const;

    /// Writes a permanent attribute and raises the epoch in one change of the CIB, which only
    /// mmm_broker can do. After false, write them one by one.
    [[nodiscard]] bool set_with_epoch(
        std::string_view name,
        std::string_view value,
        std::string_view node,
        model::EpochStep step,
        std::string_view resource,
        const model::TermMark& last_term,
        Deadline deadline) const;

    /// Creates a constraint, or replaces the one with the same id, in one step.
    [[nodiscard]] Result<> put_constraint(std::string_view xml, Deadline deadline) const;

    /// Removes a location constraint. It is no error if the constraint does not exist.
    [[nodiscard]] Result<> delete_location(std::string_view id, Deadline deadline) const;

    /// Clears the failures of the resource, so that the cluster probes it and tries again.
    [[nodiscard]] Result<> clean_up_resource(const Location& location, Deadline deadline) const;

    /// Has the cluster probe the resource again, also where it knows of no failure.
    [[nodiscard]] Result<> refresh_resource(const Location& location, Deadline deadline) const;

    /// Tells the cluster that the resource has failed on the node, as a failed monitor would do,
    /// without waiting for the next one. For an anonymous clone: the name of the primitive.
    [[nodiscard]] Result<>
    report_failure(std::string_view resource, std::string_view node, Deadline deadline) const;

private:
    struct Call {
        std::string tool;
        std::vector<std::string> options;
        std::string purpose; ///< "set node attribute ...", for the error
    };

    /// Tries mmm_broker. Empty if the caller has to run the tool instead.
    [[nodiscard]] std::optional<BrokerAnswer>
    ask_first(const BrokerRequest& request, Deadline deadline) const;
    static Call permanent_attribute_call(
        std::string_view verb, std::string_view name, std::string_view node, std::string option);
    /// Text that contains the name of the state, such as S_IDLE.
    [[nodiscard]] Result<std::string>
    read_controller_state(std::string_view node, Deadline deadline) const;
    [[nodiscard]] Result<ProgramOutput> execute(const Call& call, Deadline deadline) const;
    [[nodiscard]] Result<std::string> query(const Call& call, Deadline deadline) const;
    [[nodiscard]] Result<std::string> run(const Call& call, Deadline deadline) const;
    [[nodiscard]] Result<>
    locate(std::string_view command, const Location& location, Deadline deadline) const;

    std::string directory_;
};

} // namespace mmm::cluster
