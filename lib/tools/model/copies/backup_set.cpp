// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/backup_set.h"

#include "lib/base/cat.h"

#include <algorithm>
#include <optional>
#include <set>

namespace mmm::model {

namespace {

const Backup* find_backup(const std::vector<Backup>& backups, std::string_view name)
{
    const auto found = std::ranges::find(backups, name, &Backup::name);
    return found == backups.end() ? nullptr : &*found;
}

/// The less, the more easily the host can be spared; nothing for one whose data is not whole.
std::optional<int> cost_of_copy(const Host& host)
{
    constexpr int lags = 2;
    constexpr int differs = 4; // the last choice, but better than no backup
    if (!host.running || !host.reachable || host.promoted) {
        return std::nullopt;
    }
    const int cost =
        (host.mode == HostMode::slave ? 0 : 1) + (host.is_known_to_differ() ? differs : 0);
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

Result<std::vector<Backup>> chain_of(const std::vector<Backup>& backups, std::string_view name)
{
    if (backups.empty()) {
        return Error{Errc::bad_parameter, "there is no backup"};
    }
    const auto* last = name.empty() ? &*std::ranges::max_element(backups, {}, &Backup::name)
                                    : find_backup(backups, name);
    if (last == nullptr) {
        return Error{
            Errc::bad_parameter,
            cat("there is no backup \"",
                name,
                "\"; the last one is ",
                std::ranges::max(backups, {}, &Backup::name).name)};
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
               (end.transactions &&
                !end.transactions->covers(backup.position.transactions.of_writers()));
    });
    return backups;
}

std::vector<std::string> backups_to_remove(const std::vector<Backup>& backups, std::size_t keep)
{
    std::vector<std::string> names;
    names.reserve(backups.size());
    for (const auto& backup : backups) {
        names.push_back(backup.name);
    }
    std::ranges::sort(names, std::greater<>());
    std::set<std::string> kept;
    for (std::size_t i = 0; i < std::min(keep, names.size()); ++i) {
        keep += find_backup(backups, names[i])->is_apart ? 1U : 0U; // it stands in for no other
        const auto chain = chain_of(backups, names[i]);
        kept.insert(names[i]);
        for (const auto& backup : chain ? *chain : std::vector<Backup>()) {
            kept.insert(backup.name);
        }
    }
    std::erase_if(names, [&](const std::string& name) { return kept.contains(name); });
    return names;
}

const Backup*
base_for(const std::vector<Backup>& backups, std::string_view host, std::string_view version)
{
    const Backup* last = nullptr;
    for (const auto& backup : backups) {
        const bool fits = backup.host == host && backup.version == version && !backup.lsn.empty() &&
                          chain_of(backups, backup.name).has_value();
        if (fits && (last == nullptr || last->name < backup.name)) {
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

} // namespace mmm::model
