// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the hosts have measured of their clients' troubles.
#include "lib/base/cat.h"
#include "lib/tools/model/findings/rule.h"
#include "lib/tools/model/findings/tried_addresses.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// `headline` continues "M1 is the writer, but".
void add_trouble(Review& at, const Host& host, Trouble trouble, std::string_view headline)
{
    const auto doubt = std::ranges::find(host.doubts, trouble, &Doubt::trouble);
    if (doubt != host.doubts.end()) {
        auto& found = at.add({host.name, doubt->cause, doubt->next});
        found.shown = cat("host ", host.name, ": ", doubt->cause);
        if (doubt->error != 0) {
            found.error = {host.name, doubt->error, {host.name}, doubt->cause};
        }
        found.headline = host.promoted && !headline.empty() ? at.writer_but(headline) : "";
    }
}

void check_hold(Review& at, const Host& host)
{
    if (host.promoted) {
        add_trouble(at, host, Trouble::held, "it holds clients back");
    }
}

/// The server does not answer this node, and no replica that answers is connected to it. One of
/// them at least tries to connect: the others may have been stopped on purpose.
bool is_lost_to_all(const Review& at, const Host& writer)
{
    const auto* own = at.seen.server(writer.name);
    const auto has_receiver = [&](Receiver state) {
        return std::ranges::any_of(at.seen.servers, [&](const HostFacts& each) {
            return each.facts && each.facts->link && each.facts->link->receiver == state;
        });
    };
    return own != nullptr && !own->facts && !own->denied && has_receiver(Receiver::connecting) &&
           !has_receiver(Receiver::running);
}

void check_writer_reached(Review& at, const Host& host)
{
    constexpr std::string_view trouble = "no other host can connect to it";
    if (!host.promoted) {
        return;
    }
    add_trouble(at, host, Trouble::unreachable, trouble);
    // Pacemaker shows a server that it leaves alone as promoted, even after its end.
    const auto* order = at.cause({"passive"});
    if ((order != nullptr || host.maintenance) && at.cause({"writer_unreachable"}) == nullptr &&
        is_lost_to_all(at, host)) {
        at.add({host.name,
                "its server does not answer, and the cluster was told to leave it alone",
                advise(
                    "start the server, or: {}",
                    order != nullptr ? order->next
                                     : to_run("pcs node unmaintenance {}", host.name))})
            .headline = at.writer_but(trouble);
    }
}

void check_writer_has_room(Review& at, const Host& host)
{
    if (!host.promoted) {
        return;
    }
    const auto before = at.made.findings.size();
    add_trouble(at, host, Trouble::no_connections, "it has run out of connections");
    if (at.made.findings.size() > before && host.commit_wait) { // more would only wait too
        at.made.findings.back().next = advise(
            "first end the wait of its commits, which hold their connections ({})",
            mention("mmm_control why"));
    }
}

void check_connections(Review& at, const Host& host)
{
    add_trouble(at, host, Trouble::few_connections, "");
    if (!host.promoted) {
        add_trouble(at, host, Trouble::no_connections, "");
    }
}

void check_load(Review& at, const Host& host)
{
    add_trouble(at, host, Trouble::slow_login, "");
}

/// While commits wait, they hold their locks and keep all other writes waiting.
void check_locks(Review& at, const Host& host)
{
    if (!host.commit_wait) {
        add_trouble(at, host, Trouble::blocked, "");
    }
}

void check_writes(Review& at, const Host& host)
{
    if (!host.promoted) {
        return;
    }
    const auto before = at.made.findings.size();
    add_refusal_of_clients(at, host);
    if (at.made.findings.size() == before && !host.commit_wait) {
        const auto doubt = std::ranges::find(host.doubts, Trouble::failing, &Doubt::trouble);
        // Without an error only counters show it, and the application may intend its rollbacks.
        const bool is_refusal = doubt != host.doubts.end() && doubt->error != 0;
        add_trouble(at, host, Trouble::failing, is_refusal ? "new clients cannot write" : "");
        if (at.made.findings.size() > before && !is_refusal) {
            at.made.findings.back().weight = Weight::warning;
        }
    }
}

void check_stalls(Review& at, const Host& host)
{
    add_trouble(at, host, Trouble::stall, "");
}

void check_state_files(Review& at, const Host& host)
{
    add_trouble(at, host, Trouble::no_notes, "");
}

void check_damage(Review& at, const Host& host)
{
    const auto doubt = std::ranges::find(host.doubts, Trouble::damage, &Doubt::trouble);
    if (doubt == host.doubts.end()) {
        return;
    }
    // The agent knows neither the best candidate nor whether a clone is possible.
    auto step = advise("check the disk, then {}", to_run("mmm_clone {}", host.name));
    if (host.promoted) {
        const auto next = next_writer(at.view, at.roles);
        step = advise(
            "{}, check the disk, then {}",
            next.empty() ? "make another host the writer"
                         : to_run("mmm_control switchover {}", next),
            mention("mmm_clone {}", host.name));
    }
    at.add({host.name, doubt->cause, step}).shown = cat("host ", host.name, ": ", doubt->cause);
}

} // namespace

std::vector<Rule> reach_rules()
{
    using enum Weight;
    return {
        {"writer_unreachable",
         critical,
         check_writer_reached,
         "No other host can connect to the primary's server"},
    };
}

std::vector<Rule> client_rules()
{
    using enum Weight;
    return {
        {"clients_held_back",
         critical,
         check_hold,
         "The primary blocks its clients, because no replica receives its binary log"},
        {"connections_exhausted",
         critical,
         check_writer_has_room,
         "The primary refuses clients with \"Too many connections\""},
        {"connections_scarce",
         warning,
         check_connections,
         "A server uses nine tenths of `max_connections`, or a replica all"},
        {"server_overloaded",
         warning,
         check_load,
         "The server works, but answers a new client too late"},
        {"writes_blocked",
         warning,
         check_locks,
         "A client's statement has waited 6 s for a row or a table, on any host"},
        {"data_damaged",
         warning,
         check_damage,
         "InnoDB has logged corruption since the server's start"},
        {"state_files_unwritable",
         warning,
         check_state_files,
         "A host cannot write to `/var/lib/mmm-ha`, and so does not acknowledge commits"},
        {"host_stalls", advice, check_stalls, "A host has stalled for nearly as long as it may"},
    };
}

std::vector<Rule> last_rules()
{
    return {
        {"writes_failing",
         Weight::critical,
         check_writes,
         "New clients cannot write, for a reason that no other finding names. Only a warning if "
         "just the application's INSERTs are rolled back"},
        {"remark", Weight::note, add_remarks},
    };
}

} // namespace mmm::model
