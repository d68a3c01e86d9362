// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Pacemaker erases a host's history when it rejoins. If the fenced primary rejoins during the
// promotion, nothing shows that it was fenced, so the promotion is refused and retried some seconds
// later.
#include "lib/model/promotion/former_writer.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

namespace mmm::model {

bool is_known_read_only(const FormerWriter& writer)
{
    using Presence = NodeHistory::Presence;
    using LastAction = NodeHistory::LastAction;
    if (writer.is_read_only) {
        return *writer.is_read_only;
    }
    const auto [presence, last_action] = writer.history;
    const bool is_fenced = presence == Presence::down && last_action == LastAction::none;
    const bool has_restarted = last_action == LastAction::started && !writer.has_writers_score;
    const bool has_lease_expired = presence == Presence::lost && !writer.is_fencing_enabled;
    return is_fenced || last_action == LastAction::closed || has_restarted || writer.has_departed ||
           has_lease_expired || !writer.is_node;
}

std::vector<std::string> possible_last_writers(const std::string& self, const PromotionRules& rules)
{
    std::vector<std::string> hosts;
    if (rules.record && !is_outside(rules.record->writer)) {
        hosts.push_back(rules.record->writer);
    }
    if (!rules.record || rules.records != Records::current) {
        for (const auto& master : rules.masters) {
            if (!contains(hosts, master)) {
                hosts.push_back(master);
            }
        }
    }
    std::erase(hosts, self);
    return hosts;
}

std::string describe_possible_writer(const std::string& host, const FormerWriter& writer)
{
    if (writer.is_read_only.has_value()) {
        return cat(
            host,
            " is still writable, although Pacemaker does not list it as the writer; no other host "
            "is promoted until it has been demoted or fenced");
    }
    return cat(
        host,
        " may still be writable: its server does not answer, and it has been neither demoted nor "
        "fenced; make its server reachable, or power the host off and run: pcs stonith confirm ",
        host);
}

} // namespace mmm::model
