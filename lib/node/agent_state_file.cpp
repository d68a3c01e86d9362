// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/agent_state_file.h"

#include "lib/base/cat.h"
#include "lib/model/stored/stored_state.h"

#include <optional>

namespace mmm::mysql {

const AgentState& read_agent_state(const std::string& resource)
{
    // A monitor that finds nothing new asks for the state eight times.
    thread_local std::optional<FileVersion> known;
    thread_local AgentState last;
    const auto path = model::stored_path("mysql-R.state", resource);
    const auto version = version_of(path);
    if (!version || version != known) {
        last = parse_agent_state(resource, read_state_file(path));
        known = last.host.state == model::HostState::unknown ? std::nullopt : version;
    }
    return last;
}

Result<> save_agent_state(const std::string& resource, const AgentState& state)
{
    return write_state_file(
        model::stored_path("mysql-R.state", resource), print_agent_state(state));
}

} // namespace mmm::mysql
