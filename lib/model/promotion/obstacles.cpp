// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// After the refusal "was not read to its end", RESET SLAVE ALL is safe only if other hosts have all
// transactions of this relay log.
#include "lib/model/promotion/obstacles.h"

#include "lib/base/cat.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// Without what closed servers wrote by themselves: both can get that from each other. A slave
/// never was open, so that on MySQL, too, it is clear what that is.
HostFacts of_writers(HostFacts host)
{
    auto& facts = *host.facts;
    facts.executed = facts.executed.of_writers().without(facts.fed_in);
    if (!host.is_master && facts.family == ServerFamily::mysql) {
        facts.executed = facts.executed.ahead_of(facts.executed.written_by(facts.identity));
    }
    if (facts.link) {
        facts.link->received = facts.link->received.of_writers().without(facts.fed_in);
    }
    return host;
}

/// On MariaDB: the host's last transaction is one that `other` has. A former writer's log may have
/// more from before, because replicas apply statements on temporary tables without logging them.
bool is_only_behind(const HostFacts& host, const HostFacts& other)
{
    const auto ends_within = [&](const Transactions& own) {
        return own.ahead_of(Transactions::up_to({})).within(other.facts->held());
    };
    return ends_within(host.facts->executed) && ends_within(host.facts->held());
}

std::optional<std::string> divergence(const HostFacts& one, const HostFacts& other)
{
    // A master may have got what a slave wrote, which is no reason to miss it there.
    const auto theirs = only_at(of_writers(other), one);
    const auto ours = only_at(of_writers(one), other);
    if (theirs.empty() || ours.empty() || is_only_behind(of_writers(one), other)) {
        return std::nullopt;
    }
    return cat(
        one.name,
        " and ",
        other.name,
        " have diverged: only ",
        other.name,
        " has ",
        theirs,
        ", only ",
        one.name,
        " has ",
        ours,
        "; decide which host's data to keep, rebuild the other host, then promote");
}

} // namespace

std::string only_at(const HostFacts& host, const HostFacts& other)
{
    const auto known = other.facts->held();
    auto executed = host.facts->executed.beyond(known);
    return executed.empty() ? host.facts->held().beyond(known) : executed;
}

std::optional<std::string> open_host(const HostFacts& self, const std::vector<HostFacts>& peers)
{
    const auto open = std::ranges::find_if(
        peers, [](const HostFacts& peer) { return peer.facts && !peer.facts->read_only; });
    if (open == peers.end()) {
        return std::nullopt;
    }
    return cat(
        open->name,
        " is still writable; demote or fence it before ",
        self.name,
        " is made writable");
}

std::optional<std::string> any_divergence(const std::vector<const HostFacts*>& hosts)
{
    for (std::size_t i = 0; i < hosts.size(); ++i) {
        for (std::size_t k = i + 1; k < hosts.size(); ++k) {
            if (auto found = divergence(*hosts[i], *hosts[k])) {
                return found;
            }
        }
    }
    return std::nullopt;
}

std::optional<std::string>
passed_by(const HostFacts& self, const std::vector<const HostFacts*>& peers)
{
    for (const auto* peer : peers) {
        const auto missing = self.facts->executed.passed_by(peer->facts->executed);
        if (!missing.empty()) {
            return cat(
                self.name,
                " lacks ",
                missing,
                ", which ",
                peer->name,
                " has; replication is already past these transactions and will not fetch them; "
                "mmm_clone ",
                self.name,
                ", or promote another host");
        }
    }
    return std::nullopt;
}

std::optional<std::string> broken_applier(const HostFacts& self)
{
    const auto& link = self.facts->link;
    if (!link || link->applier_errno == 0 || self.facts->unapplied().empty()) {
        return std::nullopt;
    }
    return cat(
        "the replication SQL thread of ",
        self.name,
        " stopped with error ",
        link->applier_errno,
        " (",
        link->applier_error,
        ") before it had applied the relay log up to ",
        link->received.to_text(),
        "; repair replication on ",
        self.name,
        " or promote another host");
}

std::optional<std::string> denying_host(const std::vector<HostFacts>& peers)
{
    const auto denied = std::ranges::find_if(peers, &HostFacts::denied);
    if (denied == peers.end()) {
        return std::nullopt;
    }
    return cat(
        "the server of ",
        denied->name,
        " refuses the agent's login, so its transactions cannot be checked (",
        denied->error,
        "); allow the agent's account to log in from every host, then promote");
}

std::optional<std::string> applying_host(const std::vector<HostFacts>& peers)
{
    const auto is_applying = [](const HostFacts& peer) {
        const auto* link = peer.facts && peer.facts->link ? &*peer.facts->link : nullptr;
        return link != nullptr && peer.facts->uses_gtid && !link->uses_gtid &&
               link->applier_running &&
               (link->receiver == Receiver::stopped ||
                link->received_place != link->executed_place);
    };
    const auto found = std::ranges::find_if(peers, is_applying);
    if (found == peers.end()) {
        return std::nullopt;
    }
    return cat(
        found->name,
        " is applying its relay log by binlog position, so its GTID set is not final yet; wait "
        "until its replication has stopped, then promote");
}

std::optional<std::string> unread_host(const std::vector<HostFacts>& peers)
{
    const auto unread = std::ranges::find_if(peers, &HostFacts::unread);
    if (unread == peers.end()) {
        return std::nullopt;
    }
    return cat(
        "the relay log of ",
        unread->name,
        " was not read to its end, so it may hold unknown transactions (",
        unread->error,
        "); if the relay log is just long, raise the time-out of promote (a third of it is for "
        "reading); or on that host apply the relay log (START SLAVE SQL_THREAD) or discard it "
        "(RESET SLAVE ALL)");
}

std::optional<std::string> quarantined_self(const HostFacts& self)
{
    if (!self.quarantined) {
        return std::nullopt;
    }
    return cat(
        self.name,
        " is quarantined with transactions no other host has; to see them: mmm_control quarantine ",
        self.name);
}

} // namespace mmm::model
