// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/cluster_policy.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/cluster/cib_description.h"
#include "lib/model/cluster/lease_fencing.h"
#include "lib/model/host/admin_order.h"
#include "lib/model/stored/stored_state.h"
#include "ocf-agent/mond/configuration_watch.h"
#include "ocf-agent/mond/lease_record.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/memory/kept_attributes.h"

#include <sys/wait.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <string_view>
#include <utility>

namespace mmm::mond {

namespace {

// What the child says: a letter for each thing that is so, after one that says that it could read.
constexpr char said_read = 'r';
constexpr char said_unreadable = '-';
constexpr char said_maintenance = 'm';
constexpr char said_unmanaged = 'u';
constexpr char said_ordered = 'o';
constexpr char said_quorum_ignored = 'q';
constexpr char said_lease_device = 'l';
constexpr char said_lease_recorded = 'k';
constexpr char said_node = 'n'; ///< once for each node

constexpr std::chrono::milliseconds pause_before_policy_restart{1000};
constexpr std::chrono::milliseconds lease_record_interval{1000};

bool is(const model::NameValues& values, std::string_view name, bool wanted)
{
    return parse_boolean(model::value_of(values, name)) == wanted;
}

model::NameValues
own_attributes(const ocf::Call& call, const model::ClusterConfiguration& configuration)
{
    const auto& nodes = configuration.permanent_attributes;
    const auto found = nodes.find(call.environment.node);
    return found == nodes.end() ? model::NameValues() : found->second;
}

bool is_in_maintenance(const ocf::Call& call, const model::ClusterConfiguration& configuration)
{
    return is(configuration.properties, "maintenance-mode", true) ||
           is(own_attributes(call, configuration), "maintenance", true);
}

bool is_unmanaged(const ocf::Call& call, const model::ClusterConfiguration& configuration)
{
    const auto& all = configuration.resources;
    const auto database =
        std::ranges::find(all, call.environment.resource, &model::ResourceDefinition::id);
    return database != all.end() &&
           (is(database->meta, "is-managed", false) || is(database->meta, "maintenance", true));
}

model::LeasePolicy
lease_policy_of(const ocf::Call& call, const model::ClusterConfiguration& configuration)
{
    return {
        .has_device = std::ranges::any_of(configuration.resources, model::is_lease_device) &&
                      model::obstacle_to_lease(configuration).empty(),
        .is_in_maintenance =
            is_in_maintenance(call, configuration) || is_unmanaged(call, configuration),
        .is_recorded = model::is_lease_recorded(
            configuration, call.environment.resource, call.environment.node),
        .nodes = static_cast<std::uint16_t>(configuration.permanent_attributes.size())};
}

struct PolicyReading {
    std::string said;
    model::LeasePolicy lease;
};

PolicyReading read_policy(const ocf::Call& call)
{
    const auto stamp = mysql::configuration_stamp(); // first: what is read may be newer
    const auto configuration = cluster::parse_cib(read_whole_file(mysql::configuration_file));
    if (!configuration) {
        return {std::string(1, said_unreadable), {}};
    }
    std::string said(1, said_read);
    if (is_in_maintenance(call, *configuration)) {
        said += said_maintenance;
    }
    const auto attributes = own_attributes(call, *configuration);
    mysql::keep_attributes_soon(call, attributes);
    const auto order =
        model::value_of(attributes, model::attribute_name("admin", call.environment.resource));
    if (mysql::note_order(call, stamp, order)) {
        said += said_ordered;
    }
    if (is_unmanaged(call, *configuration)) {
        said += said_unmanaged;
    }
    const auto policy = model::value_of(configuration->properties, "no-quorum-policy");
    if (policy == "ignore" || policy == "freeze") {
        said += said_quorum_ignored;
    }
    const auto lease = lease_policy_of(call, *configuration);
    if (lease.has_device) {
        said += said_lease_device;
    }
    if (lease.is_recorded) {
        said += said_lease_recorded;
    }
    said.append(lease.nodes, said_node);
    return {said, lease};
}

/// In the child, as a disk may hang. A process for each change would cost each host one more start
/// of a program at each step of a move.
void read_on(int socket, const ocf::Call& call)
{
    ConfigurationWatch configuration;
    for (auto read = read_policy(call); send_message(socket, read.said); read = read_policy(call)) {
        // In maintenance the daemons may stop at any time, and it is too late to remove it then.
        const bool may_record = read.lease.has_device && !read.lease.is_in_maintenance;
        do {
            update_lease_record(call, may_record, read.lease.is_recorded);
        } while (!configuration.wait(Deadline::after(lease_record_interval)));
        while (::waitpid(-1, nullptr, WNOHANG) >
               0) { // those that have copied attributes into the notes
        }
    }
}

} // namespace

bool is_server_left_alone(const ocf::Call& call)
{
    const auto configuration = cluster::parse_cib(read_whole_file(mysql::configuration_file));
    return configuration &&
           (is_in_maintenance(call, *configuration) || is_unmanaged(call, *configuration));
}

std::optional<model::LeasePolicy> read_lease_policy(const ocf::Call& call)
{
    const auto configuration = cluster::parse_cib(read_whole_file(mysql::configuration_file));
    return configuration ? std::optional(lease_policy_of(call, *configuration)) : std::nullopt;
}

ClusterPolicy::ClusterPolicy(EventLoop& loop, const ocf::Call& call, Changes changes)
    : call_(call)
    , changes_(std::move(changes))
    , task_(loop)
    , again_(loop)
{
}

void ClusterPolicy::start()
{
    auto begun = task_.begin(
        "mmm-orders",
        [this](int socket) { read_on(socket, call_); },
        [this](const Message&) { start_later(); },
        [this](const Message& message) { seen(message); });
    if (!begun) {
        log::warning(begun.error().message);
        start_later();
    }
}

void ClusterPolicy::start_later()
{
    again_.set(pause_before_policy_restart, [this] { start(); });
}

/// What could not be read leaves the last word in force.
void ClusterPolicy::seen(const Message& message)
{
    const auto& said = message.text;
    if (said.starts_with(said_read)) {
        in_force_ = said.contains(said_maintenance);
        stops_without_quorum_ = !said.contains(said_quorum_ignored);
        const bool unmanaged = said.contains(said_unmanaged);
        lease_ = model::LeasePolicy{
            .has_device = said.contains(said_lease_device),
            .is_in_maintenance = in_force_ || unmanaged,
            .is_recorded = said.contains(said_lease_recorded),
            .nodes = static_cast<std::uint16_t>(std::ranges::count(said, said_node))};
        changes_.read();
        if (std::exchange(unmanaged_, unmanaged) != unmanaged) {
            log::info(
                cat("the cluster ", unmanaged ? "does not manage" : "manages", " the server"));
            if (!unmanaged) {
                changes_.managed_again();
            }
        }
    }
    if (!said.starts_with(said_read) || said.contains(said_ordered)) {
        changes_.ordered();
    }
}

} // namespace mmm::mond
