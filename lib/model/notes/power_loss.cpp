// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/notes/power_loss.h"

#include <algorithm>

namespace mmm::model {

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
    return restart.lost_power && (facts->link || restart.has_followed) && !restart.relay_synced
               ? ReceivedDoubt::lost_power
               : ReceivedDoubt::none;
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

} // namespace mmm::model
