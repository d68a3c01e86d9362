// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/following/long_relay_log.h"

#include "lib/base/background.h"
#include "lib/base/log.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/jobs/job_runner.h"

namespace mmm::mysql {

namespace {

constexpr std::chrono::seconds reading_time_of_action{2};

/// The job ends before `then`, which observes this host again.
void read_to_end(ocf::Call call, const Settings& settings, const AfterReading& then)
{
    std::unique_ptr<db::Server> knowing;
    const auto read =
        run_job(settings.resource, jobs::relay_log, [&](Deadline deadline) -> Result<> {
            auto server = connect_local(settings, deadline);
            RETURN_IF_ERROR(server);
            knowing = *std::move(server);
            const auto self = observe_fully(settings, call.environment.node, *knowing, deadline);
            return self.facts ? Result<>() : Error{Errc::query_failed, self.error};
        });
    if (read) {
        call.deadline = Deadline::after(call.environment.timeout);
        then(call, *knowing);
    }
}

Error still_reading()
{
    return {Errc::conflict, "its relay log is long, and is read first; this needs no help"};
}

} // namespace

Result<model::HostFacts> observe_with_relay_log(
    const ocf::Call& call, const Settings& settings, db::Server& server, const AfterReading& then)
{
    if (is_job_running(settings.resource, jobs::relay_log)) {
        return still_reading();
    }
    const auto& node = call.environment.node;
    const auto soon = call.deadline.within(reading_time_of_action);
    auto self = observe_fully(settings, node, server, soon);
    if (!self.facts && self.unread && soon.passed()) {
        const auto facts = server.read_facts();
        if (facts && facts->uses_gtid) {
            RETURN_IF_ERROR(run_in_background(std::string(jobs::relay_log.process), {}, [=] {
                read_to_end(call, settings, then);
            }));
            return still_reading();
        }
        // Without GTID the amount that is read has a limit (log_reader.cpp).
        self = observe_fully(settings, node, server, call.deadline);
    }
    return self.facts ? Result(std::move(self)) : Error{Errc::query_failed, self.error};
}

} // namespace mmm::mysql
