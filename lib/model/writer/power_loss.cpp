// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/power_loss.h"

#include "lib/base/cat.h"
#include "lib/model/host/attribute_names.h"
#include "lib/model/writer/promotion_proof.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// A master that calls itself unproven has been started, and a start tells the host's last move.
/// So this master is no writer of which the record does not know.
PromotionRules without_unproven_masters(PromotionRules rules, const UnprovenHosts& unproven)
{
    std::erase_if(
        rules.other_masters, [&](const auto& master) { return unproven.contains(master.first); });
    return rules;
}

} // namespace

ReceivedDoubt doubt_after_restart(const std::optional<ServerFacts>& facts, const Restart& restart)
{
    if (!facts) {
        return restart.lost_power ? ReceivedDoubt::lost_power : ReceivedDoubt::none;
    }
    // By how far it got in master.info and relay-log.info, MariaDB shows no link, or one without a
    // relay log. It keeps no such files once it has forgotten its source; MySQL does.
    const bool shows_relay_log = facts->link && !facts->link->applier_place.file.empty();
    if (facts->family == ServerFamily::mariadb && restart.relay_files && !shows_relay_log) {
        return ReceivedDoubt::unopened;
    }
    return restart.lost_power && facts->link && !restart.relay_synced ? ReceivedDoubt::lost_power
                                                                      : ReceivedDoubt::none;
}

std::string unproven_attribute(std::string_view resource)
{
    return attribute_name("unproven", resource);
}

UnprovenHosts parse_unproven(const std::map<std::string, std::string, std::less<>>& values)
{
    UnprovenHosts hosts;
    for (const auto& [host, text] : values) {
        if (text.empty()) {
            continue;
        }
        auto had = Transactions::parse(text);
        hosts[host] = had && !had->empty() ? std::optional(std::move(*had)) : std::nullopt;
    }
    return hosts;
}

bool needs_acknowledgements(
    const HostFacts& self, const std::vector<HostFacts>& peers, const PromotionRules& rules)
{
    if (std::ranges::any_of(peers, [&](const HostFacts& peer) {
            return shows_later_writer(peer, self, peers, rules);
        })) {
        return true;
    }
    if (rules.durability != Durability::lossless || !rules.record || rules.closed) {
        return false;
    }
    const auto& writer = rules.record->writer;
    return writer != self.name && std::ranges::none_of(peers, [&](const HostFacts& peer) {
               return peer.name == writer && peer.facts;
           });
}

std::optional<std::string> doubt_after_power_loss(
    const HostFacts& self,
    const std::vector<HostFacts>& peers,
    const PromotionRules& rules,
    const UnprovenHosts& unproven)
{
    if (!needs_acknowledgements(self, peers, without_unproven_masters(rules, unproven))) {
        return std::nullopt;
    }
    auto reach = self.facts->held();
    for (const auto& peer : peers) {
        if (peer.facts && !peer.quarantined) {
            reach = reach.merged_with(peer.facts->held());
        }
    }
    const auto doubtful = std::ranges::find_if(unproven, [&](const auto& host) {
        return !host.second || !host.second->of_writers().ahead_of(reach).empty();
    });
    if (doubtful == unproven.end()) {
        return std::nullopt;
    }
    const auto& writer = rules.record->writer;
    const bool is_on_record = writer != self.name;
    return cat(
        doubtful->first,
        " may lack what it had acknowledged to the last writer",
        is_on_record ? cat(" ", writer) : "",
        ", which does not answer: it has lost its power, or was fetching that again; bring ",
        is_on_record ? writer : "the other master",
        " back, or give up what only it has: mmm_control promote --accept-loss ",
        self.name);
}

} // namespace mmm::model
