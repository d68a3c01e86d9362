// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/memory/openings.h"

#include "lib/base/wait.h"
#include "lib/config/history_file.h"
#include "lib/model/term/writer_record.h"
#include "lib/node/agent_state.h"
#include "lib/node/term_store.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

/// Between two questions, each of which runs a tool. As a rule the first one is answered.
constexpr int first_pause_ms = 10;
constexpr int longest_pause_ms = 500;

/// While clients wait for the answer a question follows the other quickly, if it costs little.
constexpr int share_of_questions = 5;

} // namespace

bool wait_for_opening(const ocf::Call& call, const std::string& host, Deadline deadline)
{
    const auto& resource = call.environment.resource;
    // The new writer itself notes that in its promotion; others have heard it before.
    const auto is_known = [&] { return read_agent_state(resource).role.writer == host; };
    if (is_known() || host == call.environment.node) {
        return is_known();
    }
    const TermStore terms(settings_of(call.parameters));
    const auto history = config::HistoryFile(resource).read().value_or({});
    for (int pause = first_pause_ms;; pause = std::min(2 * pause, longest_pause_ms)) {
        const auto told = terms.read_opening(host, deadline).value_or(std::nullopt);
        if (told && model::is_new_opening(*told, history)) {
            return true;
        }
        if (deadline.passed()) {
            return false;
        }
        pause_for(std::chrono::milliseconds(pause));
    }
}

bool wait_for_next_opening(
    const ocf::Call& call,
    const std::string& host,
    const std::optional<model::WriterRecord>& last,
    Deadline deadline)
{
    const TermStore terms(settings_of(call.parameters));
    while (!deadline.passed()) {
        const auto asked = deadline.remaining();
        const auto told = terms.read_opening(host, deadline).value_or(std::nullopt);
        if (told && (!last || *told != *last)) {
            return true;
        }
        const auto took = static_cast<int>((asked - deadline.remaining()).count());
        pause_for(std::chrono::milliseconds(std::max(first_pause_ms, share_of_questions * took)));
    }
    return false;
}

} // namespace mmm::mysql
