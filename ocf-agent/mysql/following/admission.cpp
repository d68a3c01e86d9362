// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/following/admission.h"

#include "lib/base/cat.h"
#include "lib/base/wait.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/db/cluster_authority.h"
#include "lib/db/late_acknowledgement.h"
#include "lib/model/host/host_report.h"
#include "lib/node/agent_state.h"
#include "lib/node/log_files.h"
#include "lib/node/observe.h"
#include "lib/node/replica_stop.h"
#include "lib/node/server_connections.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/link_tls.h"

#include <algorithm>
#include <map>
#include <optional>
#include <vector>

namespace mmm::mysql {

namespace {

/// Clients that were refused try again as well, and may take some of them first.
constexpr int more_places = 16;
constexpr std::chrono::milliseconds entry_budget{1000};
constexpr std::chrono::milliseconds entry_interval{10};

/// More room as long as this lives. An agent that is killed meanwhile leaves it: the setting is
/// that of my.cnf again after the server's next start.
class MoreRoom {
public:
    explicit MoreRoom(db::Server& server)
        : server_(server)
        , made_(server.change_connection_limit(more_places))
    {
    }

    MoreRoom(const MoreRoom&) = delete;
    MoreRoom& operator=(const MoreRoom&) = delete;
    MoreRoom(MoreRoom&&) = delete;
    MoreRoom& operator=(MoreRoom&&) = delete;

    ~MoreRoom()
    {
        if (made_) {
            static_cast<void>(server_.change_connection_limit(-more_places));
        }
    }

    [[nodiscard]] const Result<>& made() const { return made_; }

private:
    db::Server& server_;
    Result<> made_;
};

/// To this host's own server. The TLS files of its link are meant for another server, so they may
/// not fit, and the account may not need them.
Result<>
log_in_like_a_replica(const Settings& settings, const std::string& address, const auto& log_in)
{
    // Nothing leaves the host, and not every client library can ask for the log over TLS.
    auto endpoint = endpoint_at(settings, address);
    if (settings.tls.empty()) {
        endpoint = db::without_cluster_authority(endpoint, db::Tls::if_demanded);
    }
    const auto files = link_tls_files(settings);
    auto done = log_in(with_link_tls(endpoint, files));
    const bool has_other_way = !files.empty() && settings.tls.empty();
    return !done && has_other_way && log_in(endpoint) ? Result<>() : std::move(done);
}

/// What the server has written is in the file at once.
model::LogPlace end_of(const std::string& log_base)
{
    const auto files = files_of(log_base);
    const auto size = files.empty() ? std::nullopt : size_of(files.back());
    return size ? model::LogPlace{files.back().filename().string(), *size} : model::LogPlace{};
}

/// A monitor is not told of them.
std::vector<std::string> other_hosts(const ocf::Call& call, const Settings& settings)
{
    const cluster::PacemakerTools tools;
    const auto states = tools.read_attribute_of_all(
        model::ReportAttributes(call.environment.resource).state,
        call.deadline.within(hearsay_budget));
    auto hosts = settings.masters;
    for (const auto& [host, state] :
         states ? *states : std::map<std::string, std::string, std::less<>>()) {
        if (!std::ranges::contains(hosts, host)) {
            hosts.push_back(host);
        }
    }
    std::erase(hosts, call.environment.node);
    return hosts;
}

bool has_applied_all(const model::ServerFacts& facts)
{
    return facts.uses_gtid
               ? facts.unapplied().empty()
               : !facts.link || facts.link->executed_place == facts.link->received_place;
}

Result<bool> gets_in(db::Server& server, Deadline deadline)
{
    for (;;) {
        const auto facts = server.read_facts();
        RETURN_IF_ERROR(facts);
        const bool is_in = facts->link && facts->link->receiver == model::Receiver::running;
        if (is_in || deadline.passed()) {
            return is_in;
        }
        pause_for(entry_interval);
    }
}

/// A replica whose packets are dropped on their way here believes that it is connected.
bool are_all_replicas_silent(const Settings& settings, db::Server& server)
{
    const auto ports = server.read_ports_of_log_readers().value_or({});
    return !ports.empty() &&
           count_dead_connections(settings.port, ports).value_or(0) == ports.size();
}

} // namespace

Result<bool> renew_login(
    const ocf::Call& call, const Settings& settings, db::Server& server, const std::string& writer)
{
    const auto accounts = read_accounts(settings);
    const auto endpoint = endpoint_of(settings, writer);
    RETURN_IF_ERROR(accounts);
    RETURN_IF_ERROR(endpoint);
    const auto let_in = db::connect_server(
        with_link_tls(*endpoint, link_tls_files(settings)),
        accounts->replication,
        call.deadline.within(entry_budget));
    if (!let_in) {
        return false;
    }
    const auto facts = server.read_facts();
    RETURN_IF_ERROR(facts);
    // Another account empties the relay log. What is in it may have been acknowledged, and the
    // writer may be lost before it is fetched again.
    if (!has_applied_all(*facts)) {
        return false;
    }
    auto renewed = change_role(
        call.environment.resource, [](model::Role& role) { role.has_emptied_relay_log = true; });
    renewed = renewed ? stop_replica(server, Threads::both) : std::move(renewed);
    if (renewed) {
        renewed = server.change_source_account(accounts->replication);
    }
    auto started = server.start_replication(
        receipt_of(call.environment.resource)); // with the old account, if need be
    if (!renewed || !started) {
        return (renewed ? std::move(started) : std::move(renewed)).error();
    }
    return true;
}

Result<bool> let_receiver_in(
    const ocf::Call& call, const Settings& settings, db::Server& server, const std::string& writer)
{
    auto source = connect_host(settings, writer, call.deadline.within(peer_budget));
    RETURN_IF_ERROR(source);
    // Else it would only try again when its pause is over.
    RETURN_IF_ERROR(stop_replica(server, Threads::receiver));
    const MoreRoom room(**source);
    auto started = server.start_replication(receipt_of(call.environment.resource));
    if (!started || !room.made()) {
        RETURN_IF_ERROR(started);
        return room.made().error();
    }
    return gets_in(server, call.deadline.within(entry_budget));
}

Result<>
acknowledge_for_replicas(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    const auto accounts = read_accounts(settings);
    const auto address = host_address(settings, call.environment.node);
    RETURN_IF_ERROR(accounts);
    RETURN_IF_ERROR(address);
    const auto log = server.read_binary_log();
    // Not what the server says: asked for the end of its log it waits as well.
    const auto place = log ? end_of(log->base) : model::LogPlace{};
    const auto written = server.read_facts();
    if (!place.known() || !written) {
        RETURN_IF_ERROR(written);
        return Error{Errc::no_permission, "could not find the binary log"};
    }
    const auto others = other_hosts(call, settings);
    const auto hosts = observe_hosts(settings, others, call.deadline.within(entry_budget));
    // The server may still count a replica that is cut off. The next commit would wait again, and
    // mmm_mond would take this one for killed, which forbids a failover.
    const bool is_received = std::ranges::any_of(hosts, [&](const model::HostFacts& host) {
        return host.facts && host.facts->link &&
               host.facts->link->receiver == model::Receiver::running &&
               host.facts->semi_sync.replica_enabled && host.bystander.empty() &&
               model::why_no_source(*host.facts).empty() &&
               host.facts->held().covers(written->executed.of_writers());
    });
    if (!is_received || are_all_replicas_silent(settings, server)) {
        return Error{
            Errc::refused,
            "no connected replica is known to have all of the writer's transactions"};
    }
    const MoreRoom room(server); // the waiting clients may have taken all of it
    return log_in_like_a_replica(settings, *address, [&](const db::Endpoint& endpoint) {
        return db::acknowledge_up_to(
            endpoint, accounts->replication, place, call.deadline.within(entry_budget));
    });
}

Result<bool>
free_unfinished_dump(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    auto is_there = server.has_unfinished_dump();
    if (!is_there || !*is_there) {
        return is_there;
    }
    const auto accounts = read_accounts(settings);
    const auto address = host_address(settings, call.environment.node);
    RETURN_IF_ERROR(accounts);
    RETURN_IF_ERROR(address);
    const MoreRoom room(server);
    const auto is_gone = [&server] { return !server.has_unfinished_dump().value_or(true); };
    RETURN_IF_ERROR(log_in_like_a_replica(settings, *address, [&](const db::Endpoint& endpoint) {
        return db::stand_in_for_replica(
            endpoint, accounts->replication, is_gone, call.deadline.within(entry_budget));
    }));
    if (!is_gone()) {
        return Error{Errc::timeout, "the session is still there"};
    }
    return true;
}

} // namespace mmm::mysql
