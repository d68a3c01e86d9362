// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/findings/tried_addresses.h"

#include "lib/base/cat.h"
#include "lib/model/server/error_causes.h"

#include <algorithm>

namespace mmm::model {

namespace {

const Doubt* find_doubt(const Host& host, Trouble trouble, std::string_view about)
{
    const auto found = std::ranges::find_if(host.doubts, [&](const Doubt& each) {
        return each.trouble == trouble && each.about == about;
    });
    return found == host.doubts.end() || !host.running || !host.reachable ? nullptr : &*found;
}

/// The hosts that report one trouble, and the words of the first.
struct Complaint {
    std::vector<std::string> hosts = {};
    std::string words = {};
    unsigned error = 0;

    [[nodiscard]] std::string with_hosts() const
    {
        return cat(words, " (tried from ", join(hosts, ", "), ")");
    }
};

Complaint complaint_of(const Review& at, Trouble trouble, std::string_view about)
{
    Complaint complaint;
    for (const auto& host : at.roles.hosts) {
        if (const auto* doubt = find_doubt(host, trouble, about)) {
            if (complaint.hosts.empty()) {
                complaint = {{}, doubt->cause, doubt->error};
            }
            complaint.hosts.push_back(host.name);
        }
    }
    return complaint;
}

/// `about` is a host, or a floating address that leads to one.
QuotedError error_at(
    const Review& at, const std::string& about, unsigned number, std::vector<std::string> witnesses)
{
    auto server = about;
    for (const auto& role : at.roles.roles) {
        for (const auto& each : role.addresses) {
            server = each.address == about && !each.hosts.empty() ? each.hosts.front() : server;
        }
    }
    return {
        server,
        number,
        std::move(witnesses),
        cat("an address on ", server, " does not serve new clients")};
}

/// A try only shows that clients are not served. Whatever else is critical says why.
std::vector<std::string> critical_codes(const Review& at)
{
    std::vector<std::string> codes;
    for (const auto& each : at.made.findings) {
        if (each.weight == Weight::critical) {
            codes.emplace_back(each.code);
        }
    }
    return codes;
}

bool fails_for_all(const Review& at, const Host& writer)
{
    return std::ranges::none_of(at.roles.hosts, [&](const Host& host) {
        return host.name != writer.name && host.running && host.reachable &&
               find_doubt(host, Trouble::unserved, writer.name) == nullptr &&
               find_doubt(host, Trouble::remark, writer.name) == nullptr;
    });
}

/// Nothing is moved without an order: a DBA may have stopped the writes on purpose.
NextStep way_to_another_writer(const Review& at, const Host& writer)
{
    const auto next = next_writer(at.view, at.roles);
    if (next.empty()) {
        return "";
    }
    // A server that does not let the agent in cannot be made read-only.
    if (writer.kept_out) {
        return alternative(
            ", or have the server killed for a failover: ",
            mention("mmm_control switchover --now {}", next));
    }
    return alternative(
        ", or if only that host has the cause: ", mention("mmm_control switchover {}", next));
}

/// Returns true if it has added a finding.
bool add_strays(Review& at, const ClusterRole& role)
{
    const auto before = at.made.findings.size();
    for (const auto& address : role.addresses) {
        for (const auto& host : at.roles.hosts) {
            const auto* doubt = find_doubt(host, Trouble::stray, address.address);
            if (doubt != nullptr && !contains(address.hosts, host.name)) {
                at.add({host.name,
                        doubt->cause,
                        advise(
                            "stop what has added it (keepalived, a script, the network's "
                            "configuration), then {}",
                            to_run("pcs resource refresh {}", role.resource))})
                    .headline = role.follows_promoted
                                    ? at.writer_but(cat(host.name, " has its address too"))
                                    : "";
            }
        }
    }
    return at.made.findings.size() > before;
}

} // namespace

void add_refusal_of_clients(Review& at, const Host& writer)
{
    const auto refusal = complaint_of(at, Trouble::refused, writer.name);
    if (refusal.hosts.empty()) {
        return;
    }
    constexpr const char* effect = "new clients cannot write";
    // Only the application's try tells of an account.
    auto& found = at.add(
        {writer.name,
         cat(effect, ": ", refusal.words),
         advise(
             "{}{}",
             step_for_error(refusal.error, writer.name, "/etc/mmm-ha/client.cnf"),
             way_to_another_writer(at, writer)),
         critical_codes(at)});
    found.error = {writer.name, refusal.error, refusal.hosts, effect};
    if (!found.is_consequence) {
        found.headline = at.writer_but(effect);
        found.shown = cat("host ", writer.name, ": ", effect, ": ", refusal.with_hosts());
    }
}

void add_troubles_of_writers_address(Review& at, const Host& writer)
{
    const auto role = std::ranges::find_if(at.roles.roles, &ClusterRole::follows_promoted);
    if (role == at.roles.roles.end() || add_strays(at, *role)) {
        return;
    }
    const auto other = complaint_of(at, Trouble::other_server, writer.name);
    const auto silence = complaint_of(at, Trouble::unserved, writer.name);
    if (!other.hosts.empty()) {
        at.add({"writer",
                other.with_hosts(),
                advise(
                    "remove the address from that machine, then {}",
                    to_run("pcs resource restart {}", role->name)),
                critical_codes(at)})
            .headline = at.writer_but("its address leads to another server");
    } else if (!silence.hosts.empty() && fails_for_all(at, writer)) {
        at.add({"writer",
                cat("the server of ",
                    writer.name,
                    " works, but not at the writer's address: ",
                    silence.with_hosts()),
                advise(
                    "check the firewalls, bind_address, and whether another machine has the "
                    "address{}",
                    way_to_another_writer(at, writer)),
                critical_codes(at)})
            .headline = at.writer_but("its address does not serve new clients");
    }
}

void add_troubles_of_other_addresses(Review& at)
{
    const auto add_silence = [&](const std::string& subject, const std::string& about) {
        const auto silence = complaint_of(at, Trouble::unserved, about);
        auto because = critical_codes(at);
        because.insert(because.end(), {"host_offline", "server_down", "login_fails"});
        if (!silence.hosts.empty()) {
            const auto error = error_at(at, about, silence.error, silence.hosts);
            const auto cause = cause_of_error(error.number);
            at.add({subject,
                    cat("an address does not serve new clients: ", silence.words),
                    is_of_account(cause) || is_of_server(cause)
                        ? step_for_error(error.number, error.server)
                        : "check the network and the firewalls, and whether another machine has "
                          "the address",
                    because})
                .error = error;
        }
    };
    if (const auto* writer = at.roles.find_host(at.roles.writer());
        writer != nullptr && !fails_for_all(at, *writer)) {
        add_silence("writer", writer->name);
    }
    for (const auto& role : at.roles.roles) {
        if (role.follows_promoted || add_strays(at, role)) {
            continue;
        }
        for (const auto& address : role.addresses) {
            if (!address.hosts.empty()) {
                add_silence("readers", address.address);
            }
        }
    }
}

void add_remarks(Review& at, const Host& host)
{
    for (const auto& doubt : host.doubts) {
        if ((doubt.trouble == Trouble::remark || doubt.trouble == Trouble::job) && host.running) {
            auto& found = at.inform({host.name, doubt.cause, doubt.next});
            if (is_of_server(cause_of_error(doubt.error))) {
                found.error = error_at(at, doubt.about, doubt.error, {host.name});
            }
        }
    }
}

} // namespace mmm::model
