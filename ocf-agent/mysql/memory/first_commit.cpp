// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/memory/first_commit.h"

#include "lib/base/clock.h"
#include "lib/base/wait.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/stored/stored_state.h"
#include "lib/model/writer/alone.h"
#include "lib/node/agent_state.h"
#include "lib/node/host_address.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <algorithm>
#include <chrono>

namespace mmm::mysql {

namespace {

constexpr std::chrono::hours longest_wait_for_commit{24};
/// The pause between two looks is a twentieth of the time so far, within these limits.
constexpr std::int64_t share_of_pause = 20;
constexpr std::int64_t shortest_commit_pause_ms = 10;
constexpr std::int64_t longest_commit_pause_ms = 1000;

/// The server also counts the connection of a replica whose host is lost, so the members are asked.
bool would_member_acknowledge(const Settings& settings, const model::WriterRecord& term)
{
    const auto running = cluster::PacemakerTools().read_attribute_of_all(
        model::attribute_name("version", settings.resource), Deadline::after(hearsay_budget));
    std::vector<std::string> members;
    for (const auto& [host, version] : running.value_or({})) {
        if (host != term.writer && !version.empty()) {
            members.push_back(host);
        }
    }
    model::HostFacts writer;
    writer.address = host_address(settings, term.writer).value_or({});
    return model::has_member_caught_up(
        writer,
        observe_hosts(settings, members, Deadline::after(peer_budget)),
        term.opened.of_writers());
}

} // namespace

std::optional<std::int64_t> await_first_commit(
    const Settings& settings, const model::WriterRecord& term, std::int64_t opened_at_ms)
{
    const auto deadline = Deadline::after(longest_wait_for_commit);
    const auto server =
        connect_local(settings, Deadline::after(settings.login_timeout()), patience_with_clients);
    const auto first = server ? (*server)->read_semi_sync_status() : server.error();
    auto status = first;
    for (auto at_ms = opened_at_ms;
         status && !deadline.passed() &&
         read_agent_state(settings.resource).role.writer == term.writer;) {
        const bool is_idle = status->waiting == 0 && status->replicas > 0;
        if (!status->source_active || status->acknowledged != first->acknowledged ||
            (is_idle && would_member_acknowledge(settings, term))) {
            return at_ms;
        }
        const auto pause_ms = std::clamp(
            (at_ms - opened_at_ms) / share_of_pause,
            shortest_commit_pause_ms,
            longest_commit_pause_ms);
        pause_for(std::chrono::milliseconds(pause_ms));
        at_ms = wall_clock_ms();
        status = (*server)->read_semi_sync_status();
    }
    return std::nullopt;
}

} // namespace mmm::mysql
