// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/spare_connection.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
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
    if (look.connected + static_cast<std::uint64_t>(added_) + least_free > look.limit) {
        return;
    }
    // A limit that somebody has set meanwhile stays.
    if (const auto added = std::exchange(added_, 0); added > 0 && look.limit == raised_to_) {
        log::failure(server.change_connection_limit(-added));
    }
    if (!look.is_writer) {
        spare_.reset();
    } else if (!spare_ || renewal_.passed()) {
        renewal_ = Deadline::after(spare_renewal);
        if (auto made = mysql::connect_local(settings, Deadline::after(std::chrono::days(1)))) {
            spare_ = std::move(*made);
        }
    }
}

void SpareConnection::make_room()
{
    const auto look = spare_ && added_ < most_added ? spare_->read_client_look() : Error{};
    if (look && look->connected == look->limit && spare_->change_connection_limit(1)) {
        ++added_;
        raised_to_ = look->limit + 1;
        log::warning(
            cat("the administrators' connection is in use too: max_connections is ",
                raised_to_,
                " until clients have left"));
    }
}

} // namespace mmm::mond
