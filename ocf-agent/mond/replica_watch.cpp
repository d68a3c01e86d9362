// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/replica_watch.h"

#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/db/sessions.h"
#include "lib/model/stored/stored_state.h"
#include "lib/model/writer/replica_silence.h"
#include "lib/node/agent_state.h"
#include "lib/node/host_address.h"
#include "lib/node/observe.h"
#include "ocf-agent/mond/daemon_call.h"
#include "ocf-agent/mysql/memory/record_safety.h"
#include "ocf-agent/mysql/writer/default_durability.h"
#include "ocf-agent/mysql/writer/writers_survey.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace mmm::mond {

namespace {

/// The process list is expensive on a server with many sessions.
constexpr std::chrono::seconds replica_listing_interval{10};
/// For a semi-sync replica whose address the writer's monitor may be about to learn.
constexpr std::chrono::seconds unknown_replica_interval{2};
constexpr std::chrono::seconds external_survey_budget{3};
constexpr std::chrono::milliseconds membership_budget{250};

} // namespace

std::vector<net::IpAddress> addresses_of_hosts(const mysql::Settings& settings)
{
    std::vector<net::IpAddress> addresses;
    const auto& watch = mysql::read_agent_state(settings.resource).writer_watch;
    for (const auto& host : split(watch.known_hosts)) {
        if (const auto address = net::parse_ip_address(host)) {
            addresses.push_back(*address);
        }
    }
    return addresses;
}

ReplicaWatch::ReplicaWatch(
    const ocf::Call& call,
    const mysql::Settings& settings,
    ClusterContact& contact,
    LinkWatch::OnSilence on_silence)
    : call_(call)
    , settings_(settings)
    , contact_(contact)
    , own_address_(
          net::parse_ip_address(mysql::host_address(settings, call.environment.node).value_or("")))
    , links_(std::move(on_silence))
{
}

void ReplicaWatch::update(db::Connection& server, std::uint64_t semi_sync_replicas)
{
    if (is_stopped_ || mysql::read_agent_state(settings_.resource).role.commits_alone ||
        mysql::is_still_available(settings_.resource)) {
        links_.clear(); // no commit needs a replica now
        semi_sync_replicas_.reset();
        return;
    }
    const auto before = std::exchange(semi_sync_replicas_, semi_sync_replicas);
    const auto links = links_.state();
    if (before == semi_sync_replicas && links.open == links.addresses.size() &&
        !list_again_at_.passed()) {
        return;
    }
    const bool has_external_reader = list_replicas(server);
    list_again_at_ = Deadline::after(
        links_.state().open < semi_sync_replicas ? unknown_replica_interval
                                                 : replica_listing_interval);
    // The replica that came or went may be an external one. The monitors would need seconds.
    if (has_external_reader && before != semi_sync_replicas && semi_sync_replicas > 0) {
        record_external_replicas();
    }
}

bool ReplicaWatch::list_replicas(db::Connection& server)
{
    auto others = addresses_of_hosts(settings_);
    std::erase(others, own_address_);
    const auto readers = db::read_ports_of_log_readers(server);
    const auto watched =
        readers ? links_.watch(static_cast<std::uint16_t>(settings_.port), others, *readers)
                : readers.error();
    if (!watched) {
        log::warning(watched.error().message);
        return false;
    }
    // A firewall that cuts the writer off may have reset the connections.
    if (*watched == 0 && !links_.state().addresses.empty() && contact_.is_there()) {
        links_.clear();
    }
    return readers->size() > *watched;
}

void ReplicaWatch::record_external_replicas() const
{
    const auto call = within(call_, external_survey_budget);
    // A writer that is cut off must not change its copy of the cluster's configuration.
    if (!contact_.is_there()) {
        return;
    }
    const auto lock = mysql::lock_replication(settings_.resource, call.deadline);
    const auto server = lock ? mysql::connect_local(settings_, call.deadline) : lock.error();
    // A finding is recorded only when a second survey has confirmed it.
    for (int surveys = 0; server && surveys < 2; ++surveys) {
        const auto self = mysql::observe_local(settings_, call.environment.node, **server);
        if (self.facts && !self.facts->read_only) {
            mysql::survey_replicas(call, settings_, **server, self);
        }
    }
}

void ReplicaWatch::reconsider(bool confirms_killed_commits)
{
    const auto links = links_.state();
    if (!links.is_silent) {
        return;
    }
    model::SilentReplicas silence{contact_.look(), confirms_killed_commits};
    if (silence.contact == model::Contact::present) {
        silence.may_continue_alone =
            mysql::continues_alone(within(call_, membership_budget), settings_);
        silence.is_any_a_member = is_any_a_member(links.addresses);
    }
    if (!model::must_block_clients(silence)) {
        links_.ignore_this_silence();
    }
}

bool ReplicaWatch::is_any_a_member(const std::vector<net::IpAddress>& addresses) const
{
    // Pacemaker removes this attribute when its node leaves the cluster.
    const auto members = cluster::PacemakerTools().read_attribute_of_all(
        model::ReportAttributes(settings_.resource).address, Deadline::after(membership_budget));
    return !members || std::ranges::any_of(*members, [&](const auto& member) {
        return std::ranges::contains(addresses, net::parse_ip_address(member.second));
    });
}

} // namespace mmm::mond
