// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/lease_renewal.h"

#include "lib/base/haste.h"
#include "lib/base/log.h"
#include "lib/base/process_handle.h"
#include "lib/base/process_lock.h"
#include "lib/base/wait.h"
#include "ocf-agent/mond/lease_rounds.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/mond_process.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <sys/prctl.h>
#include <unistd.h>

#include <csignal>
#include <limits>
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

void LeaseRenewal::share_policy()
{
    if (!shared_) {
        return;
    }
    // Until the configuration is read, the host keeps a lease that it has, and takes no new one.
    // The number of nodes is unknown, so no confirmations can make a majority yet.
    auto policy = policy_.lease().value_or(
        model::LeasePolicy{
            .is_in_maintenance = mysql::read_host_lease(settings_.resource).is_suspended,
            .is_recorded = true,
            .nodes = std::numeric_limits<std::uint16_t>::max()});
    policy.has_pacemaker = has_pacemaker_;
    *shared_ = policy;
}

void LeaseRenewal::set_has_pacemaker(bool has_pacemaker)
{
    has_pacemaker_ = has_pacemaker;
    share_policy();
}

void LeaseRenewal::finish(Deadline deadline)
{
    if (task_.running() && shared_->load().is_in_maintenance) {
        set_has_pacemaker(false);
        wait_for(deadline, std::chrono::milliseconds(10), [this] {
            return !mysql::read_host_lease(settings_.resource).is_held();
        });
    }
}

void LeaseRenewal::look()
{
    next_.set_next(2 * model::renewal_interval, [this] { look(); });
    if (!shared_ || task_.running()) {
        return;
    }
    share_policy();
    if (!shared_->load().has_device && !mysql::read_host_lease(settings_.resource).is_held()) {
        return;
    }
    log::failure(task_.begin(
        "mmm-lease",
        [this](int) {
            // It must not hold the daemon's lock and connections.
            ::close_range(STDERR_FILENO + 1, ~0U, 0);
            log::open_again();
            make_haste();
            renew_in_child();
        },
        [](const Message&) {}));
}

/// In maintenance no monitor restarts a daemon that was killed. The child then survives it, and
/// gives the lease up.
void LeaseRenewal::renew_in_child()
{
    const auto is_orphan = [daemon = ::getppid()] { return ::getppid() != daemon; };
    keep_host_lease(
        call_,
        settings_,
        [&] {
            auto policy = shared_->load();
            ::prctl(PR_SET_PDEATHSIG, policy.is_in_maintenance ? 0 : SIGKILL);
            policy.has_pacemaker = policy.has_pacemaker && !is_orphan();
            return policy;
        },
        [&] {
            return !is_orphan() ||
                   (mysql::read_host_lease(settings_.resource).is_held() &&
                    !ProcessLock::holder(mysql::mond_lock_path(settings_.resource)));
        });
}

void keep_lease_of_start(const ocf::Call& call)
{
    const Fd agent = process_handle(::getppid());
    const auto settings = mysql::settings_of(call.parameters);
    auto stamp = mysql::configuration_stamp();
    auto policy = read_lease_policy(call).value_or(model::LeasePolicy());
    if (!policy.has_device) {
        return;
    }
    make_haste();
    keep_host_lease(
        call,
        settings,
        [&] {
            if (const auto now = mysql::configuration_stamp(); std::exchange(stamp, now) != now) {
                policy = read_lease_policy(call).value_or(policy);
            }
            return policy;
        },
        [&] {
            return !ends_by(agent, Deadline::after({})) ||
                   mysql::is_job_running(settings.resource, mysql::jobs::start) ||
                   mysql::find_server(settings);
        });
    mysql::give_up_lease(settings.resource, settings.port);
}

} // namespace mmm::mond
