// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/unreached_server.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/host/host_report.h"

#include <algorithm>

namespace mmm::model {

std::vector<std::string>
agreed_unreached(std::string_view host, const ByHost& missed, const ByHost& states)
{
    std::vector<std::string> witnesses;
    for (const auto& [other, state] : states) {
        if (other == host || !is_judged(parse_host_state(state))) {
            continue;
        }
        const auto found = missed.find(other);
        const auto names =
            found == missed.end() ? std::vector<std::string>() : split(found->second);
        if (!std::ranges::contains(names, host)) {
            return {};
        }
        witnesses.push_back(other);
    }
    return witnesses;
}

std::string reached_master(
    const std::vector<std::string>& masters,
    const std::vector<std::string>& witnesses,
    const ByHost& missed)
{
    const auto found = std::ranges::find_if(masters, [&](const std::string& master) {
        return std::ranges::contains(witnesses, master) &&
               std::ranges::none_of(witnesses, [&](const std::string& witness) {
                   const auto names = missed.find(witness);
                   return names != missed.end() &&
                          std::ranges::contains(split(names->second), master);
               });
    });
    return found == masters.end() ? std::string() : *found;
}

WritersReach judge_unreached_writer(const UnreachedWriter& seen)
{
    std::string obstacle;
    if (seen.witnesses.size() < 2) {
        obstacle = "no second host can confirm this";
    } else if (seen.candidate.empty()) {
        obstacle = "no other master can take over";
    } else if (!seen.candidate_receives && !seen.replicas_have_all) {
        obstacle = cat(seen.candidate, " may lack committed transactions");
    }
    const auto cause = cat("its server cannot be reached from ", join(seen.witnesses, ", "));
    return {
        .doubt =
            {Trouble::unreachable,
             cat(cause, obstacle.empty() ? "" : cat(", and it stays the writer, since ", obstacle)),
             "open the server's port in the firewalls (nft list ruleset)"},
        .shut_out = seen.witnesses.size() < 2 ? "" : cause,
        .may_move = obstacle.empty()};
}

bool do_clients_get_in(
    const std::vector<ClientSession>& sessions,
    std::uint64_t newest_id,
    std::chrono::seconds since,
    bool old_connections_work)
{
    return std::ranges::any_of(sessions, [&](const ClientSession& session) {
        // The server's seconds are rounded.
        const bool has_spoken = session.idle && *session.idle + std::chrono::seconds(1) < since;
        return !session.is_local && !session.shares_user &&
               session.user != "unauthenticated user" &&
               (session.id > newest_id || (has_spoken && !old_connections_work));
    });
}

} // namespace mmm::model
