// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/spare_connection.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/db/hold_ups.h"
#include "lib/db/sessions.h"
#include "lib/node/observe.h"

#include <utility>

namespace mmm::mond {

namespace {

/// An application with an administrator's privileges would take each new connection.
constexpr int most_added = 8;
/// The spare itself must not be the last connection.
constexpr std::uint64_t least_free = 3;
/// A demotion or wait_timeout may have ended it.
constexpr std::chrono::seconds spare_renewal{30};

} // namespace

void SpareConnection::keep(
    const mysql::Settings& settings, db::Server& server, const model::ClientLook& look)
{
    if (look.connected + static_cast<std::uint64_t>(view_->added_connections) + least_free >
        look.limit) {
        return;
    }
    // A limit that somebody has set meanwhile stays.
    if (const auto added = std::exchange(view_->added_connections, 0);
        added > 0 && look.limit == view_->raised_limit) {
        log::failure(server.change_connection_limit(-added));
    }
    if (!look.is_writer) {
        spare_.reset();
    } else if (!spare_ || renewal_.passed()) {
        renewal_ = Deadline::after(spare_renewal);
        if (auto made = mysql::log_in(settings, "", Deadline::after(settings.login_timeout()))) {
            spare_ = std::move(*made);
        }
    }
}

void SpareConnection::make_room()
{
    if (!spare_ || view_->added_connections >= most_added) {
        return;
    }
    const auto look = db::read_client_look(*spare_);
    const auto is_full = look && look->connected == look->limit;
    const auto raised = is_full ? db::change_connection_limit(*spare_, 1) : Result<>();
    log::failure(look ? raised : look.error());
    if (is_full && raised) {
        ++view_->added_connections;
        view_->raised_limit = look->limit + 1;
        log::warning(
            cat("the administrators' connection is in use too: max_connections is ",
                view_->raised_limit,
                " until clients have left"));
    }
}

Result<> SpareConnection::use(
    const mysql::Settings& settings, const std::function<Result<>(db::Connection&)>& work)
{
    if (spare_) {
        auto done = work(*spare_);
        if (!done &&
            (done.error().code == Errc::timeout || done.error().code == Errc::unreachable)) {
            log::warning(cat("lost the spare connection: ", done.error().message));
            spare_.reset();
        }
        return done;
    }
    if (!next_login_.passed()) {
        return Error{Errc::access_denied, "the server has just refused the agent"};
    }
    auto connection = mysql::log_in(settings, "", Deadline::after(settings.login_timeout()));
    if (!connection && mysql::keeps_agent_out(connection.error().code)) {
        next_login_ = Deadline::after(spare_renewal);
    }
    RETURN_IF_ERROR(connection);
    return work(*connection);
}

} // namespace mmm::mond
