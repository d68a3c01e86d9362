// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/following/long_relay_log.h"

#include "lib/base/background.h"
#include "lib/base/log.h"
#include "lib/base/process_lock.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/observe.h"

namespace mmm::mysql {

namespace {

constexpr std::chrono::seconds reading_time_of_action{2};
constexpr std::chrono::hours longest_reading{24};

std::string reading_lock(const Settings& settings)
{
    return model::lock_or_socket(settings.resource, ".reading");
}

/// Returns a connection that knows the relay log.
Result<std::unique_ptr<db::Server>> read_to_end(const ocf::Call& call, const Settings& settings)
{
    const auto lock = ProcessLock::take(reading_lock(settings), Deadline::after({}));
    RETURN_IF_ERROR(lock);
    const auto deadline = Deadline::after(longest_reading);
    auto server = connect_local(settings, deadline);
    RETURN_IF_ERROR(server);
    const auto self = observe_fully(settings, call.environment.node, **server, deadline);
    return self.facts ? std::move(server) : Error{Errc::query_failed, self.error};
}

Error still_reading()
{
    return {Errc::conflict, "its relay log is long, and is read first; this needs no help"};
}

} // namespace

Result<model::HostFacts> observe_with_relay_log(
    const ocf::Call& call, const Settings& settings, db::Server& server, const AfterReading& then)
{
    if (ProcessLock::holder(reading_lock(settings))) {
        return still_reading();
    }
    const auto& node = call.environment.node;
    const auto soon = call.deadline.within(reading_time_of_action);
    auto self = observe_fully(settings, node, server, soon);
    if (!self.facts && self.unread && soon.passed()) {
        const auto facts = server.read_facts();
        if (facts && facts->uses_gtid) {
            RETURN_IF_ERROR(run_in_background("mmm-relay-log", {}, [=] {
                const auto knowing = read_to_end(call, settings);
                log::failure(knowing ? Result<>() : knowing.error());
                if (knowing) {
                    auto later = call;
                    later.deadline = Deadline::after(call.environment.timeout);
                    then(later, **knowing);
                }
            }));
            return still_reading();
        }
        // Without GTID the amount that is read has a limit (log_reader.cpp).
        self = observe_fully(settings, node, server, call.deadline);
    }
    return self.facts ? Result(std::move(self)) : Error{Errc::query_failed, self.error};
}

} // namespace mmm::mysql
