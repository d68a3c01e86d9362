// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/lease_renewal.h"

#include "lib/base/haste.h"
#include "lib/base/log.h"
#include "lib/base/process_handle.h"
#include "ocf-agent/mond/lease_rounds.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/server/unfinished_work.h"

#include <unistd.h>

#include <utility>

namespace mmm::mond {

LeaseRenewal::LeaseRenewal(
    EventLoop& loop,
    const ocf::Call& call,
    const mysql::Settings& settings,
    const ClusterPolicy& policy)
    : call_(call)
    , settings_(settings)
    , policy_(policy)
    , task_(loop)
    , next_(loop)
{
}

void LeaseRenewal::look()
{
    next_.set_next(2 * model::renewal_interval, [this] { look(); });
    const auto is_held = [this] { return mysql::read_host_lease(settings_.resource).is_held(); };
    const auto has_device = policy_.fences_by_lease();
    if (!is_wanted_) {
        return;
    }
    *is_wanted_ =
        (has_device ? *has_device : is_held()) && !policy_.in_force() && !policy_.unmanaged();
    if (task_.running() || (has_device != true && !is_held())) {
        return;
    }
    log::failure(task_.begin(
        "mmm-lease",
        [this](int) {
            // It must not hold the daemon's lock and connections.
            ::close_range(STDERR_FILENO + 1, ~0U, 0);
            log::open_again();
            make_haste();
            keep_host_lease(call_, settings_, [this] { return is_wanted_->load(); });
        },
        [](const Message&) {}));
}

void keep_lease_of_start(const ocf::Call& call)
{
    const Fd agent = process_handle(::getppid());
    const auto settings = mysql::settings_of(call.parameters);
    auto stamp = mysql::configuration_stamp();
    bool is_wanted = is_lease_wanted(call);
    if (!is_wanted) {
        return;
    }
    make_haste();
    keep_host_lease(
        call,
        settings,
        [&] {
            if (const auto now = mysql::configuration_stamp(); std::exchange(stamp, now) != now) {
                is_wanted = is_lease_wanted(call);
            }
            return is_wanted;
        },
        [&] {
            return !ends_by(agent, Deadline::after({})) ||
                   mysql::is_still_starting(settings.resource) || mysql::find_server(settings);
        });
    mysql::give_up_lease(settings.resource, settings.port, true);
}

} // namespace mmm::mond
