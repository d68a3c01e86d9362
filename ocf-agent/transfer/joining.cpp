// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/joining.h"

#include "lib/base/cat.h"
#include "lib/base/growing_pause.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "lib/model/host/host_reason.h"

#include <chrono>
#include <utility>

namespace mmm::transfer {

namespace {

using model::HostState;

/// For a start with a crash recovery or a large buffer pool, not for catching up.
constexpr std::chrono::minutes start_limit{15};
constexpr std::chrono::milliseconds longest_look_pause{500};

std::string said_by(const Order& order, const ServerThere& server)
{
    if (!server.active) {
        return cat("its server does not run: mmm_control why ", order.self);
    }
    if (server.starting) {
        return "its server is starting";
    }
    return cat(
        order.self,
        " is ",
        model::to_text(server.state),
        server.reason.text.empty() ? "" : cat(": ", server.reason.text));
}

/// Nothing but the order of an operator, or time, is missing. Who gives a flapping host new data
/// wants it back.
bool waits_for_itself(const ServerThere& server)
{
    const auto why = server.reason.kind;
    return server.state == HostState::awaiting_recovery &&
           (why == model::HostReason::recovery || why == model::HostReason::other_master ||
            why == model::HostReason::flapping);
}

} // namespace

Result<> wait_until_replicating(
    const TransferCluster& cluster,
    const Order& order,
    const Stopped& stopped,
    const std::function<Result<bool>(HostState)>& is_so,
    const std::function<void(std::string)>& tell)
{
    const auto deadline = Deadline::after(start_limit);
    std::string said;
    std::int64_t ordered_for = 0;
    GrowingPause pause(longest_look_pause);
    for (;;) {
        const auto server = cluster.ban().read_server(Deadline::after(std::chrono::seconds(20)));
        const bool runs = server && server->runs();
        const bool is_back = runs && (server->state == HostState::online ||
                                      server->state == HostState::admin_offline);
        const auto is_confirmed = runs ? is_so(server->state) : Result(false);
        RETURN_IF_ERROR(is_confirmed);
        if (is_back && *is_confirmed) {
            return {};
        }
        const bool replicates = runs && server->state == HostState::replication_delay;
        if (replicates && stopped()) {
            return {};
        }
        if (runs && server->since != ordered_for && waits_for_itself(*server)) {
            ordered_for = server->since;
            if (auto ordered = cluster.set_online(server->since, deadline); !ordered) {
                log::warning(ordered.error().message);
            }
        }
        auto now = is_back ? cat("its server does not replicate yet: mmm_control why ", order.self)
                           : (server ? said_by(order, *server) : server.error().message);
        if ((deadline.passed() || stopped()) && !replicates) {
            return Error{Errc::timeout, std::move(now)};
        }
        if (now != said) {
            said = now;
            tell(std::move(now));
        }
        pause_for(pause.next());
    }
}

} // namespace mmm::transfer
