// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/log.h"
#include "lib/node/agent_state.h"

namespace mmm::mysql {

void update_agent_state(const std::string& resource, const std::function<void(AgentState&)>& change)
{
    log::failure(change_agent_state(resource, change));
}

Result<> change_role(const std::string& resource, const std::function<void(model::Role&)>& change)
{
    // The state's lock is held for microseconds, but an overloaded host may need several tries.
    constexpr int most_tries = 10;
    Result<> changed = Error{Errc::timeout, {}};
    for (int tries = 0; tries < most_tries && !changed && changed.error().code == Errc::timeout;
         ++tries) {
        changed = change_agent_state(resource, [&](AgentState& state) { change(state.role); });
    }
    return changed;
}

db::Receipt receipt_of(const std::string& resource)
{
    return read_agent_state(resource).role.acknowledges() ? db::Receipt::acknowledged
                                                          : db::Receipt::silent;
}

void forget_followed(const std::string& resource)
{
    log::failure(change_role(resource, [](model::Role& role) { role.followed.clear(); }));
}

} // namespace mmm::mysql
