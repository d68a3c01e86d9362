// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/preflight_data.h"

#include "lib/base/cat.h"

#include <algorithm>
#include <iterator>
#include <map>

namespace mmm::model {

namespace {

using Names = std::vector<std::string>;

bool has_told(const PreflightHost& host)
{
    return host.facts && host.settings && host.settings->tables;
}

/// Those that `host` has and `other` has not.
Names only_on(const PreflightHost& host, const PreflightHost& other)
{
    auto mine = *host.settings->tables;
    auto theirs = *other.settings->tables;
    std::ranges::sort(mine);
    std::ranges::sort(theirs);
    Names names;
    std::ranges::set_difference(mine, theirs, std::back_inserter(names));
    return names;
}

/// A replica that is behind may still get what it lacks: at most one table by each transaction.
bool is_on_its_way(const Names& names, const PreflightHost& from, const PreflightHost& to)
{
    if (!to.facts->link) {
        return false;
    }
    return !to.facts->uses_gtid ||
           to.facts->executed.missing_up_to(from.facts->executed) >= names.size();
}

Names lacking(const PreflightHost& host, const PreflightHost& other)
{
    auto names = only_on(other, host);
    return is_on_its_way(names, other, host) ? Names() : names;
}

std::string few(Names names)
{
    constexpr std::size_t shown = 3;
    const auto count = names.size();
    names.resize(std::min(count, shown));
    return cat(join(names, ", "), count > shown ? cat(" and ", count - shown, " more") : "");
}

/// Hosts that all lack, or all have, the same tables.
struct Alike {
    Names hosts;
    std::string master; ///< one of them, if any
};

using AlikeByTables = std::map<Names, Alike>;

void add(AlikeByTables& all, Names tables, const PreflightHost& host)
{
    auto& alike = all[std::move(tables)];
    alike.hosts.push_back(host.name);
    if (host.is_master && alike.master.empty()) {
        alike.master = host.name;
    }
}

/// `from` is a master that has the data; empty when only a slave has it, which nobody follows.
std::string way_to_fill(const Names& hosts, const std::string& from)
{
    return from.empty() ? "only a slave has this data: load what you need into a master, then "
                          "rebuild the slave with mmm_clone HOST"
                        : cat("replication will not copy this data: run pcs node standby ",
                              join(hosts, " "),
                              " (before \"mmm_config apply\"), and when ",
                              from,
                              " is the writer, run mmm_clone ",
                              hosts.size() == 1 ? hosts.front() : "HOST");
}

/// Two servers that both wrote something of their own, each before it knew the other.
std::string different_past(const PreflightHost& self, const PreflightHost& peer)
{
    if (self.facts->link || peer.facts->link) {
        return {}; // the agents tell what comes of it
    }
    const auto mine = self.facts->executed.of_writers();
    const auto theirs = peer.facts->executed.of_writers();
    const auto own = mine.beyond(theirs);
    const auto others = theirs.beyond(mine);
    if (own.empty() || others.empty()) {
        return {};
    }
    const auto* reset = peer.settings->variables.contains("log_replica_updates") &&
                                !peer.settings->variables.contains("log_slave_updates")
                            ? "RESET BINARY LOGS AND GTIDS"
                            : "RESET MASTER";
    return cat(
        "has transactions that ",
        peer.name,
        " lacks (",
        own,
        "), and the other way round (",
        others,
        "): the host that is not promoted first would be quarantined; if the data is the same (for "
        "example, only accounts were created), run ",
        reset,
        " on each host to clear its GTID history");
}

/// Each has something that the other lacks.
std::string two_truths(const PreflightHost& peer, const Names& mine, const Names& theirs)
{
    return cat(
        "has data that ",
        peer.name,
        " lacks (",
        few(mine),
        "), and the other way round (",
        few(theirs),
        "): load what is needed into one master, and keep the other hosts in standby (pcs node "
        "standby HOST) until \"mmm_clone HOST\" has rebuilt them");
}

} // namespace

std::vector<std::string>
data_faults(const PreflightHost& self, const std::vector<PreflightHost>& peers)
{
    std::vector<std::string> lines;
    AlikeByTables lack_mine;
    AlikeByTables have_more;
    for (const auto& peer : peers) {
        if (!has_told(self) || !has_told(peer)) {
            continue;
        }
        auto mine = lacking(peer, self);
        auto theirs = lacking(self, peer);
        if (!mine.empty() && !theirs.empty()) {
            lines.push_back(two_truths(peer, mine, theirs));
        } else if (!mine.empty()) {
            add(lack_mine, std::move(mine), peer);
        } else if (!theirs.empty()) {
            add(have_more, std::move(theirs), peer);
        } else if (auto past = different_past(self, peer); !past.empty()) {
            lines.push_back(std::move(past));
        }
    }
    const auto tell = [&](std::string_view what, const Alike& alike, const Names& tables) {
        return cat(what, join(alike.hosts, " and "), " (", few(tables), "); ");
    };
    for (const auto& [tables, alike] : have_more) {
        lines.push_back(
            cat(tell("lacks data of ", alike, tables), way_to_fill({self.name}, alike.master)));
    }
    for (const auto& [tables, alike] : lack_mine) {
        // What a master has too is no fault of this slave. The hosts that lack it are told so.
        const auto has_it = [&](const PreflightHost& peer) {
            return peer.is_master && has_told(peer) && lacking(peer, self).empty();
        };
        if (!self.is_master && std::ranges::any_of(peers, has_it)) {
            continue;
        }
        lines.push_back(
            cat(tell("has data that is missing on ", alike, tables),
                way_to_fill(alike.hosts, self.is_master ? self.name : "")));
    }
    return lines;
}

} // namespace mmm::model
