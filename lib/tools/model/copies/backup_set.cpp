// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/backup_set.h"

#include "lib/base/cat.h"

#include <algorithm>
#include <optional>
#include <set>
#include <tuple>

namespace mmm::model {

namespace {

const Backup* find_backup(const std::vector<Backup>& backups, std::string_view name)
{
    auto found = std::ranges::find(backups, name, &Backup::name);
    if (found == backups.end()) {
        found = std::ranges::find(backups, name, &Backup::first_name);
    }
    return found == backups.end() ? nullptr : &*found;
}

/// A replica that has stopped takes new backups of old data. `backups` has the newest first.
const Backup& with_latest_data(const std::vector<Backup>& backups, const Backup& taken)
{
    const auto* latest = &taken;
    for (const auto& backup : backups) {
        if (!backup.is_apart && backup.shared().covers(latest->shared()) &&
            !latest->position.transactions.covers(backup.shared())) {
            latest = &backup;
        }
    }
    return *latest;
}

/// The less, the more easily the host can be spared; nothing for one that is out of service.
std::optional<int> cost_of_copy(const Host& host)
{
    constexpr int lags = 2;
    constexpr int partial = 4; // the last choice, but better than no backup
    if (!host.running || !host.reachable || host.promoted) {
        return std::nullopt;
    }
    const int cost =
        (host.mode == HostMode::slave ? 0 : 1) + (why_data_is_partial(host).empty() ? 0 : partial);
    if (host.state == HostState::online) {
        return cost;
    }
    return host.state == HostState::replication_delay ? std::optional(cost + lags) : std::nullopt;
}

std::string why_not_spared(const Host& self, const std::string& better)
{
    if (self.promoted) {
        return cat(self.name, " is the writer");
    }
    if (!cost_of_copy(self)) {
        return self.running ? cat(self.name, " is ", to_text(self.state))
                            : cat("the server of ", self.name, " does not run");
    }
    return cat(better, " is better suited for a backup");
}

} // namespace

bool is_older(const Backup& one, const Backup& other)
{
    return std::tie(std::max(one.sequence, one.taken_at), one.name) <
           std::tie(std::max(other.sequence, other.taken_at), other.name);
}

std::int64_t next_sequence(const std::vector<Backup>& backups, std::int64_t now)
{
    for (const auto& backup : backups) {
        now = std::max({now, backup.sequence + 1, backup.taken_at + 1});
    }
    return now;
}

std::string why_data_is_partial(const Host& host)
{
    if (host.promoted) {
        return {};
    }
    if (!host.bystander.empty()) {
        return cat(
            "is a bystander (it replicates, but is no source for other hosts): ", host.bystander);
    }
    if (!host.filter.empty()) {
        return cat("its replication filters out changes (", host.filter, ")");
    }
    // No copy has the rows of MEMORY tables.
    const auto crash = host.crash && host.crash->is_of_crash() ? host.crash : std::nullopt;
    if (auto doubt = describe_doubt_of_data(host.comparison, crash); !doubt.empty()) {
        return doubt;
    }
    return std::string(host.has_inherited_data() ? inherited_data_words : "");
}

std::string why_data_is_old(const Host& host, const ServerFacts& facts, std::int64_t max_backlog)
{
    if (!facts.read_only) {
        return {};
    }
    if (!facts.link || !facts.link->running()) {
        return "its replication is not running";
    }
    const auto backlog = host.reported.find("rep_backlog");
    const bool is_behind = host.state == HostState::replication_delay ||
                           (backlog != host.reported.end() && !backlog->second.ok) ||
                           facts.link->lag_seconds.value_or(0) > max_backlog;
    return is_behind ? cat("it is more than ", max_backlog, " s behind its source (max_backlog)")
                     : "";
}

Result<std::vector<Backup>> chain_of(const std::vector<Backup>& backups, std::string_view name)
{
    if (backups.empty()) {
        return Error{Errc::bad_parameter, "there is no backup"};
    }
    const auto* last =
        name.empty() ? &*std::ranges::max_element(backups, is_older) : find_backup(backups, name);
    if (last == nullptr) {
        return Error{
            Errc::bad_parameter,
            cat("there is no backup \"",
                name,
                "\"; the last one is ",
                std::ranges::max(backups, is_older).name)};
    }
    std::vector<Backup> chain{*last};
    while (chain.front().is_incremental()) {
        const auto* base = find_backup(backups, chain.front().base);
        if (base == nullptr || chain.size() > backups.size()) {
            return Error{
                Errc::conflict,
                cat("the incremental backup \"",
                    chain.front().name,
                    "\" builds on \"",
                    chain.front().base,
                    "\", which is not there any more; name another backup with --version")};
        }
        chain.insert(chain.begin(), *base);
    }
    return chain;
}

std::vector<Backup> backups_before(std::vector<Backup> backups, const RestoreEnd& end)
{
    std::erase_if(backups, [&](const Backup& backup) {
        return (end.time && backup.taken_at >= *end.time) ||
               (end.before && backup.position.transactions.covers(*end.before)) ||
               (end.transactions &&
                !end.transactions->covers(backup.position.transactions.of_writers()));
    });
    return backups;
}

std::vector<std::string>
backups_to_remove(std::vector<Backup> backups, const Backup& taken, std::size_t keep)
{
    std::sort(backups.rbegin(), backups.rend(), is_older);
    const auto& latest = with_latest_data(backups, taken);
    std::vector<std::string> names;
    std::set<std::string> needed;
    std::size_t newer = 0;
    for (const auto& backup : backups) {
        const bool is_alike = taken.is_apart ? !taken.partial.empty() && !backup.partial.empty() &&
                                                   backup.host == taken.host
                                             : !backup.is_apart;
        if (newer >= keep && (is_alike || !taken.is_apart) && !backup.is_renamed &&
            backup.name != taken.name && backup.name != latest.name) {
            names.push_back(backup.name);
        } else if (const auto chain = chain_of(backups, backup.name)) {
            newer += is_alike && !backup.is_renamed ? 1U : 0U;
            for (const auto& link : *chain) {
                needed.insert(link.name);
            }
        }
    }
    std::erase_if(names, [&](const std::string& name) { return needed.contains(name); });
    return names;
}

const Backup*
base_for(const std::vector<Backup>& backups, std::string_view host, std::string_view version)
{
    const Backup* last = nullptr;
    for (const auto& backup : backups) {
        const bool fits = backup.host == host && backup.version == version && !backup.lsn.empty() &&
                          !backup.is_renamed && chain_of(backups, backup.name).has_value();
        if (fits && (last == nullptr || is_older(*last, backup))) {
            last = &backup;
        }
    }
    return last;
}

SpareChoice choose_spare_host(const MmmView& roles, std::string_view self)
{
    const Host* best = nullptr;
    for (const auto& host : roles.hosts) {
        const auto cost = cost_of_copy(host);
        const bool wins = cost && (best == nullptr || *cost < *cost_of_copy(*best) ||
                                   (*cost == *cost_of_copy(*best) && host.name == self));
        best = wins ? &host : best;
    }
    const auto* here = roles.find_host(self);
    SpareChoice choice{best == nullptr ? "" : best->name, {}};
    if (here == nullptr) {
        choice.reason = cat(self, " is not a host of the database");
    } else if (best != here) {
        choice.reason = why_not_spared(*here, choice.host);
    }
    return choice;
}

std::vector<std::string> home_of(const MmmView& roles)
{
    std::vector<std::string> addresses;
    for (const auto& host : roles.hosts) {
        if (!host.address.empty() && !host.address.starts_with("127.") && host.address != "::1") {
            addresses.push_back(host.address);
        }
    }
    return addresses;
}

bool is_copied_cluster(const MmmView& roles, const std::vector<std::string>& recorded)
{
    const auto home = home_of(roles);
    return !home.empty() && !recorded.empty() &&
           std::ranges::find_first_of(home, recorded) == home.end();
}

} // namespace mmm::model
