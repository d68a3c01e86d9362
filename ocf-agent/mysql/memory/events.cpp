// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/memory/events.h"

#include "lib/base/clock.h"
#include "lib/base/foreign_text.h"
#include "lib/base/log.h"
#include "lib/config/history_file.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/memory/recorder.h"
#include "ocf-agent/mysql/server/budgets.h"

namespace mmm::mysql {

void note_event(const std::string& resource, model::EventEntry event)
{
    constexpr std::size_t longest = 600; // a dozen must fit into an attribute
    event.time_ms = event.time_ms == 0 ? wall_clock_ms() : event.time_ms;
    event.text = std::string(whole_characters(event.text, longest));
    const auto record = [=](Deadline deadline) -> Result<> {
        const config::HistoryFile history(resource);
        bool is_new = true;
        for (const auto& entry : history.read().value_or({})) {
            const auto* earlier = std::get_if<model::EventEntry>(&entry);
            const bool is_same =
                earlier != nullptr && earlier->host == event.host && earlier->text == event.text;
            is_new = !is_same && (is_new || std::holds_alternative<model::MoveEntry>(entry));
        }
        if (is_new) {
            RETURN_IF_ERROR(history.append(event, deadline.within(tool_budget)));
            tell_own_history(resource, event.host);
        }
        return {};
    };
    log::failure(start_job(resource, jobs::history, record, IfRunning::wait));
}

} // namespace mmm::mysql
