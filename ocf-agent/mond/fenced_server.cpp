// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/fenced_server.h"

#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/model/writer/host_lease.h"
#include "lib/node/agent_state.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <chrono>
#include <utility>

namespace mmm::mond {

FencedServerStopper::FencedServerStopper(const ocf::Call& call, const mysql::Settings& settings)
    : call_(call)
    , settings_(settings)
{
}

void FencedServerStopper::stop(pid_t server, bool awaits_parking)
{
    if (std::exchange(server_, server) != server) {
        since_ms_ = uptime_ms();
        has_sent_sigterm_ = false;
    }
    const bool has_started = has_sent_sigterm_ || !mysql::is_out_of_reach(settings_, server);
    const bool may_be_writable =
        mysql::read_agent_state(settings_.resource).role.has_lease(call_.environment.node);
    if (!has_started || (awaits_parking && !may_be_writable)) {
        since_ms_ = uptime_ms();
    }
    const auto step = model::next_step_for(
        {.since_end = std::chrono::milliseconds(uptime_ms() - since_ms_),
         .may_be_writable = may_be_writable,
         .has_started = has_started,
         .has_tcp_sockets = mysql::has_network_connection(server),
         .awaits_parking = awaits_parking});
    if (step == model::FencedServerStep::kill) {
        log::error(
            "the server of this fenced host did not stop serving clients in time: killing it");
        mysql::end_supervisor(server);
        log::failure(
            mysql::kill_server(settings_, server, Deadline::after(model::renewal_interval)));
    } else if (step == model::FencedServerStep::shut_down && !has_sent_sigterm_) {
        log::notice("shutting the server down, because this host may have been fenced");
        mysql::end_supervisor(server);
        mysql::ask_server_to_end(server);
        has_sent_sigterm_ = true;
    }
}

} // namespace mmm::mond
