// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/fenced_hosts.h"

#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/haste.h"
#include "lib/base/log.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/cluster/process_group.h"
#include "lib/cluster/removed_nodes.h"
#include "lib/node/agent_state.h"
#include "lib/node/client_hold.h"
#include "lib/node/host_address.h"
#include "lib/node/observe.h"
#include "lib/node/replica_stop.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <sys/wait.h>

#include <algorithm>
#include <chrono>

namespace mmm::mond {

namespace {

constexpr std::chrono::seconds order_budget{5};
/// A firewall reload can bring back the rules that were in force when the ruleset was saved.
constexpr std::chrono::seconds stale_rules_interval{5};

/// Under the lock, so that no action starts the receiver which has looked at the note before.
Result<>
stop_receiving_from(const mysql::Settings& settings, const std::string& address, Deadline deadline)
{
    const auto lock = mysql::lock_replication(settings.resource, deadline);
    RETURN_IF_ERROR(lock);
    if (!mysql::find_server(settings)) {
        return {};
    }
    const auto server = mysql::connect_local(settings, deadline);
    const auto facts = server ? (*server)->read_facts() : server.error();
    RETURN_IF_ERROR(facts);
    if (!facts->read_only || !facts->link || facts->link->source_host != address) {
        return {};
    }
    mysql::forget_followed(settings.resource);
    return mysql::stop_replica(**server, mysql::Threads::receiver);
}

Result<>
carry_out(const model::LeaseMessage& order, const mysql::Settings& settings, Deadline deadline)
{
    const auto address = mysql::host_address(settings, order.host);
    RETURN_IF_ERROR(address);
    model::FencedHosts all;
    RETURN_IF_ERROR(
        mysql::change_fenced_hosts(
            settings.resource, Lasting::durable, [&](model::FencedHosts& hosts) {
                hosts[order.host] = {order.node, *address, order.term};
                all = hosts;
            }));
    RETURN_IF_ERROR(mysql::keep_fenced_hosts_out(settings.port, all));
    RETURN_IF_ERROR(stop_receiving_from(settings, *address, deadline));
    log::notice(cat(order.host, " is fenced by its lease: this host no longer replicates with it"));
    return {};
}

bool is_removed(const std::string& host, const std::string& self)
{
    std::vector<cluster::ListedNode> nodes{{self, true}, {host, false}};
    cluster::forget_removed_nodes(
        nodes, cluster::read_corosync_file(), [](const auto& node) { return node.is_member; });
    return nodes.size() == 1;
}

} // namespace

FencedHostKeeper::FencedHostKeeper(const ocf::Call& call, const mysql::Settings& settings)
    : call_(call)
    , settings_(settings)
{
}

void FencedHostKeeper::add_and_answer(
    const model::LeaseMessage& order, const model::LeaseMessage& answer) const
{
    log::failure(run_in_background("mmm-fence", {}, [order, answer, settings = settings_] {
        make_haste();
        const auto deadline = Deadline::after(order_budget);
        auto group = cluster::ProcessGroup::join(model::lease_group(settings.resource));
        auto result = answer;
        if (const auto done = carry_out(order, settings, deadline); !done) {
            result.refusal = done.error().message;
        }
        if (const auto sent =
                group ? group->passes_messages(deadline, result.to_text()) : group.error();
            !sent) {
            log::warning(sent.error().message);
        }
    }));
}

void FencedHostKeeper::keep_out(const std::vector<std::uint32_t>& members)
{
    while (::waitpid(-1, nullptr, WNOHANG) > 0) { // those that have carried out an order
    }
    hosts_ = mysql::read_fenced_hosts(settings_.resource).value_or(hosts_);
    bool is_any_out = false;
    for (auto& entry : hosts_) {
        const auto& name = entry.first;
        auto& host = entry.second;
        if (!host.address.empty() && (std::ranges::contains(members, host.node) ||
                                      is_removed(name, call_.environment.node))) {
            host.address.clear();
            log::failure(
                mysql::change_fenced_hosts(
                    settings_.resource, Lasting::until_reboot, [&](model::FencedHosts& hosts) {
                        hosts[name].address.clear();
                    }));
            has_rules_ = true; // the background process may have made them since the last look
        }
        is_any_out |= !host.address.empty();
    }
    if (clean_up_at_.passed()) {
        clean_up_at_ = Deadline::after(stale_rules_interval);
        has_rules_ = true;
    }
    if ((is_any_out || has_rules_) && mysql::keep_fenced_hosts_out(settings_.port, hosts_)) {
        has_rules_ = is_any_out;
    }
}

} // namespace mmm::mond
