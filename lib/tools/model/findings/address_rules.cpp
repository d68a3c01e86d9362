// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Addresses that no host has, and hosts that have no reader address.
#include "lib/tools/model/findings/holdbacks.h"
#include "lib/tools/model/findings/rule.h"
#include "lib/tools/model/findings/tried_addresses.h"

#include <algorithm>

namespace mmm::model {

namespace {

void check_addresses(Review& at)
{
    std::vector<std::string> missing;
    Remark found{"writer", "", to_run("crm_mon -1rf"), {"no_writer", "writer_address"}};
    for (const auto& role : at.roles.roles) {
        const bool is_set = at.roles.mode == MonitorMode::passive && !role.set_host.empty();
        if (is_set || (role.follows_promoted && !at.roles.standby_of().empty())) {
            continue;
        }
        const auto before = missing.size();
        if (role.resource.empty() && role.addresses.empty() && role.promoted_on.empty()) {
            missing.push_back(cat("the role ", role.name));
        }
        for (const auto& address : role.addresses) {
            if (address.hosts.empty()) {
                missing.push_back(cat(role.name, "(", address.address, ")"));
            }
        }
        if (missing.size() > before && !role.follows_promoted) {
            found = {
                "readers",
                at.why_failed(role.name),
                advise(
                    "find the cause with crm_mon -1rf, then {}",
                    to_run("pcs resource cleanup {}", role.resource)),
                {"database_disabled", "setting_missing"}};
            if (const auto held = find_holdback(at.seen, role.name)) {
                found.cause = cat(": ", held->cause);
                found.next = held->next;
            }
        }
    }
    if (!missing.empty()) {
        if (at.roles.writer().empty() && at.seen.is_at_work == true) {
            found.because.emplace_back("no_writer"); // the same failover moves them
        }
        found.because.emplace_back("no_quorum");
        if (!std::ranges::contains(at.roles.hosts, HostState::online, &Host::state)) {
            found.because.emplace_back("disk_space");
        }
        const auto fact = cat(
            at.view.status.quorate ? "no host has " : "no host in this part of the cluster has ",
            join(missing, ", "));
        found.cause.insert(0, fact);
        at.add(found).shown = cat(fact, "; \"mmm_control why\" shows the cause");
    }
    add_troubles_of_other_addresses(at);
}

/// No reader is harmed by where the addresses are. One that is on no host has a finding of its own.
void explain_placement(Review& at, const ClusterRole& role, const std::string& fact)
{
    if (const auto ids = placing_constraints(at.seen, role.name); !ids.empty()) {
        at.inform(
            {"readers",
             cat(fact,
                 ": the addresses are placed by the constraint",
                 ids.size() > 1 ? "s " : " ",
                 join(ids, ", "))});
    } else if (at.seen.is_at_work == true) {
        at.inform({"readers", cat(fact, ": the addresses are being moved")});
    } else {
        at.add(
            {"readers",
             fact,
             step_for_unplaced(at.seen, role.name),
             {"address_down", "host_in_maintenance"}});
    }
}

void explain_missing_reader(Review& at, const ClusterRole& role, const Host& host)
{
    const auto fact = cat(host.name, " has no address of the role ", role.name);
    const auto& bans = at.view.status.bans;
    const auto ban = std::ranges::find_if(bans, [&](const Ban& each) {
        return each.resource == role.resource && each.node == host.name && each.absolute &&
               !comes_of_a_report(each, at.view.configuration);
    });
    if (host.state != HostState::online) {
        at.inform(
            {"readers",
             host.reachable ? cat(fact, ": its state is ", to_text(host.state))
                            : cat(fact, ": it is not in the cluster")});
    } else if (ban != bans.end()) {
        const auto cause =
            cat(fact, ": the constraint ", ban->constraint, " keeps the addresses off this host");
        if (ban->constraint.starts_with("cli-ban-")) {
            at.add({"readers", cause, to_run("pcs resource clear {} {}", ban->resource, host.name)})
                .is_ordered = true;
        } else {
            at.inform({"readers", cause});
        }
    } else if (const auto failed = at.why_failed(role.name, host.name); !failed.empty()) {
        at.add(
            {"readers",
             fact + failed,
             advise("fix the cause, then {}", to_run("pcs resource cleanup {}", role.resource)),
             {"address_down"}});
    } else if (
        std::ssize(role.addresses) <
        std::ranges::count(at.roles.hosts, HostState::online, &Host::state)) {
        at.inform({"readers", cat(fact, ": there are fewer addresses than hosts")});
    } else if (cluster_acts(at.view, at.roles)) {
        explain_placement(at, role, fact);
    } else {
        at.inform(
            {"readers",
             cat(fact, ": the cluster moves no address while it is PASSIVE or has no quorum")});
    }
}

void check_readers(Review& at, const Host& host)
{
    for (const auto& role : at.roles.roles) {
        if (!role.exclusive && !role.is_on(host.name)) {
            explain_missing_reader(at, role, host);
        } else if (
            !role.exclusive && (host.state == HostState::replication_delay ||
                                host.state == HostState::replication_fail)) {
            const bool is_last_resort =
                !std::ranges::contains(at.roles.hosts, HostState::online, &Host::state);
            at.inform(
                {"readers",
                 cat(host.name,
                     " has addresses of the role ",
                     role.name,
                     " although its state is ",
                     to_text(host.state),
                     is_last_resort ? ", because no host is ONLINE"
                                    : "; the addresses are being moved")});
        }
    }
}

void check_bystander(Review& at, const Host& host)
{
    const auto served = std::ranges::find_if(at.roles.roles, [&](const ClusterRole& role) {
        return !role.exclusive && role.is_on(host.name);
    });
    if (!host.bystander.empty()) {
        at.add(
            {host.name,
             cat("is a bystander (it replicates, but sends no semi-sync acknowledgements and is "
                 "never a source for other hosts): ",
                 host.bystander),
             served == at.roles.roles.end()
                 ? ""
                 : cat("to keep reads off this host too: pcs constraint location ",
                       served->resource,
                       " avoids ",
                       host.name)});
    }
}

void check_all_served(Review& at)
{
    if (!std::ranges::contains(at.made.findings, "readers", &Finding::subject) &&
        !std::ranges::all_of(at.roles.roles, &ClusterRole::exclusive)) {
        at.add({"readers", "every host has a reader address"});
    }
}

} // namespace

std::vector<Rule> address_rules()
{
    using enum Weight;
    return {
        {"address_down",
         warning,
         check_addresses,
         "A VIP is on no host or on two, or fails for a host that tries it"},
        {"reader_missing", advice, check_readers, "A healthy host has no reader VIP"},
        {"bystander", note, check_bystander},
        {"readers", note, check_all_served},
    };
}

} // namespace mmm::model
