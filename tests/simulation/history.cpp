// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/history.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <utility>

namespace simulation {

using mmm::cat;

namespace {

/// The time before the first fault is a third of the work, and the same again and again.
constexpr std::uint64_t seeds_of_a_beginning = 50;

constexpr std::string_view of_mysql = "server=mysql";
constexpr std::string_view with_recovery = "relay_log_recovery=1";
constexpr std::string_view continuing = "without_replica=continue";
constexpr std::string_view with_voter = "voters=slave1";
constexpr std::string_view administered = "administered";
constexpr std::string_view cancelling = "clients=cancel";
constexpr std::string_view by_lease = "fencing=lease";
constexpr std::string_view flushed = "leases=flushed";
constexpr std::string_view taking_time = "commits=take_time";

std::optional<std::uint64_t> number_in(std::string_view line, std::string_view name)
{
    return line.starts_with(name) ? mmm::parse_number<std::uint64_t>(line.substr(name.size()))
                                  : std::nullopt;
}

/// One that goes on running, as a rule the writer, and half of the time without mmm_mond.
void add_lost_host(std::vector<Fault>& faults, Chance& chance)
{
    const auto at = faults.front().at + chance.between(0, 8 * second);
    const auto target = chance.percent(70) ? Target::writer : Target::slave;
    const auto kind = chance.percent(60) ? Fault::Kind::kill_cluster : Fault::Kind::cut_network;
    faults.push_back({at, kind, target, chance.between(3, 30) * second});
    if (chance.percent(50)) {
        faults.push_back({at, Fault::Kind::kill_mond, target});
    }
    std::ranges::stable_sort(faults, {}, &Fault::at);
}

Rules parse_rules(std::string_view line)
{
    const auto words = mmm::split(line);
    const auto has = [&](std::string_view word) {
        return std::ranges::find(words, word) != words.end();
    };
    Rules rules(has("durability=lossless"), has("sync_relay_log=1"));
    if (has(of_mysql)) {
        rules.server = mmm::model::ServerFamily::mysql;
        rules.recovers_relay_log = has(with_recovery);
    }
    if (has(continuing)) {
        rules.continue_alone(has(with_voter));
    }
    rules.is_administered = has(administered);
    rules.clients_cancel = has(cancelling);
    rules.commits_take_time = has(taking_time);
    rules.fences_by_lease = has(by_lease);
    rules.are_leases_flushed = has(flushed);
    return rules;
}

} // namespace

std::string Family::to_text() const
{
    return cat(
        server == mmm::model::ServerFamily::mysql ? " --server mysql" : "",
        continues_alone ? " --continue yes" : "",
        acts > 0 ? cat(" --acts ", acts) : "",
        clients_cancel ? " --cancel yes" : "",
        has_unseen_changes ? " --unseen yes" : "",
        fences_by_lease ? " --lease yes" : "");
}

History History::of_seed(std::uint64_t seed, const Family& family)
{
    Chance shared(~(seed / seeds_of_a_beginning));
    History history;
    // One by one, here and elsewhere: compilers differ in which argument they evaluate first.
    const bool syncs_relay_log = shared.percent(50);
    const bool is_lossless = shared.percent(70) || family.clients_cancel || family.fences_by_lease;
    history.rules = Rules(is_lossless, syncs_relay_log);
    // As a rule the cluster has just got its first writer.
    const auto lasts = shared.percent(70) ? shared.between(2500 * millisecond, 4 * second)
                                          : shared.between(0, 12 * second);
    history.beginning = {shared.next(), lasts};
    if (family.server == mmm::model::ServerFamily::mysql) {
        history.rules.server = family.server;
        history.rules.recovers_relay_log = shared.percent(50);
    }
    if (family.continues_alone) {
        history.rules.continue_alone(shared.percent(80));
    }
    history.rules.fences_by_lease = family.fences_by_lease;
    history.rules.are_leases_flushed =
        family.fences_by_lease && !family.clients_cancel && shared.percent(30);
    Chance own(seed);
    const auto first_at = lasts + own.between(0, 100 * millisecond);
    history.rules.clients_cancel = family.clients_cancel;
    history.rules.is_administered = family.acts > 0;
    history.rules.commits_take_time = family.has_unseen_changes;
    history.faults = family.acts > 0 ? choose_faults_and_acts(own, first_at, family.acts)
                     : family.has_unseen_changes ? choose_unseen_changes(own, first_at)
                                                 : choose_faults(own, first_at);
    if (family.clients_cancel &&
        own.percent(50)) { // only a commit that no replica gets is cancelled
        for (const auto target : {Target::other_master, Target::slave}) {
            history.faults.insert(
                history.faults.begin(),
                {first_at, Fault::Kind::stand_by, target, own.between(2, 15) * second});
        }
    }
    if (family.fences_by_lease) {
        add_lost_host(history.faults, own);
    }
    if (history.rules.are_leases_flushed) { // only the kernel stops a server that needs no replica
        std::erase_if(history.faults, [](const Fault& fault) {
            return fault.kind == Fault::Kind::open_by_hand;
        });
    }
    history.luck = own.next();
    return history;
}

History History::varied(std::uint64_t seed) const
{
    constexpr std::size_t most_faults = 5;
    Chance chance(seed);
    History history = *this;
    history.beginning.reset(); // a fault may come earlier
    const bool is_lossless = chance.percent(30) != rules.is_lossless;
    const bool syncs_relay_log = chance.percent(30) != rules.syncs_relay_log;
    const auto server = rules.server;
    history.rules = Rules(is_lossless, syncs_relay_log);
    history.rules.server = server;
    history.rules.recovers_relay_log = rules.recovers_relay_log;
    history.rules.clients_cancel = rules.clients_cancel;
    history.rules.commits_take_time = rules.commits_take_time;
    history.rules.fences_by_lease = rules.fences_by_lease;
    history.rules.are_leases_flushed = rules.are_leases_flushed;
    history.rules.is_administered = rules.is_administered;
    history.rules.keeps_earlier_values = rules.keeps_earlier_values;
    // With another fault an operator may be needed.
    std::erase_if(history.faults, [](const Fault& fault) {
        return fault.kind == Fault::Kind::expect_writer;
    });
    if (rules.continues_alone) {
        history.rules.continue_alone(rules.is_pair);
    }
    for (auto& fault : history.faults) {
        if (chance.percent(50)) {
            fault.at = std::max<Time>(fault.at + chance.between(-2 * second, 2 * second), 0);
        }
        if (fault.lasts > 0 && chance.percent(30)) {
            fault.lasts = std::max<Time>(fault.lasts * chance.between(20, 200) / 100, millisecond);
        }
    }
    if (history.faults.size() < most_faults && chance.percent(70)) {
        auto others = choose_faults(chance, 0);
        const auto last = history.faults.empty() ? 0 : history.faults.back().at;
        others.front().at = chance.between(0, last + 5 * second);
        history.faults.push_back(std::move(others.front()));
    }
    std::ranges::stable_sort(history.faults, {}, &Fault::at);
    history.luck = chance.next();
    if (chance.percent(30)) { // a repair may have been made for one family only
        const bool is_mysql = server != mmm::model::ServerFamily::mysql;
        history.rules.server =
            is_mysql ? mmm::model::ServerFamily::mysql : mmm::model::ServerFamily::mariadb;
        history.rules.recovers_relay_log = is_mysql && chance.percent(50);
    }
    return history;
}

std::string History::to_text() const
{
    auto text =
        cat("durability=",
            rules.is_lossless ? "lossless" : "available",
            " sync_relay_log=",
            rules.syncs_relay_log ? 1 : 0);
    if (rules.server == mmm::model::ServerFamily::mysql) {
        text += cat(" ", of_mysql, rules.recovers_relay_log ? cat(" ", with_recovery) : "");
    }
    if (rules.continues_alone) {
        text += cat(" ", continuing, rules.is_pair ? cat(" ", with_voter) : "");
    }
    text += rules.is_administered ? cat(" ", administered) : "";
    text += rules.clients_cancel ? cat(" ", cancelling) : "";
    text += rules.commits_take_time ? cat(" ", taking_time) : "";
    text += rules.fences_by_lease ? cat(" ", by_lease) : "";
    text += rules.are_leases_flushed ? cat(" ", flushed) : "";
    text += "\n";
    for (const auto& fault : faults) {
        text += fault.to_text() + "\n";
    }
    return text;
}

mmm::Result<History> History::parse(std::string_view text)
{
    History history;
    for (const auto& line : mmm::split(text, "\n")) {
        const auto content = mmm::trim(std::string_view(line).substr(0, line.find('#')));
        if (content.starts_with("durability=")) {
            history.rules = parse_rules(content);
        } else if (const auto seed = number_in(content, "seed=")) {
            history.found_by = seed;
        } else if (const auto luck = number_in(content, "luck=")) {
            history.found_with = luck;
        } else if (!content.empty()) {
            auto fault = Fault::parse(content);
            if (!fault) {
                return std::move(fault).error();
            }
            history.rules.is_administered |= fault->is_act();
            history.rules.keeps_earlier_values |= fault->kind == Fault::Kind::set_back;
            history.faults.push_back(std::move(*fault));
        }
    }
    return history;
}

} // namespace simulation
