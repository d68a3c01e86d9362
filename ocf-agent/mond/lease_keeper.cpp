// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/lease_keeper.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/node/agent_state.h"
#include "lib/node/observe.h"
#include "ocf-agent/mond/daemon_call.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/steps/closing.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace mmm::mond {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds interval{500};

/// Left of the time for closing when the server is killed instead.
constexpr milliseconds kill_reserve{250};

constexpr std::string_view said_closed = "closed";

model::LeaseRules rules_of(const mysql::Settings& settings, const ClusterPolicy& policy)
{
    return {settings.lease, policy.stops_without_quorum()};
}

/// Short waits: the whole closing has a few seconds.
mysql::Settings hurried(mysql::Settings settings)
{
    settings.kill_grace = std::chrono::seconds(1);
    return settings;
}

/// The writer's own mark goes: the cluster has none here from now on.
void forget_writer(const std::string& resource)
{
    log::failure(mysql::change_role(resource, &model::Role::is_closed));
}

/// In the child. Said first, so that a monitor can tell whatever becomes of the rest.
void close_server(
    int socket, const ocf::Call& call, const mysql::Settings& settings, const std::string& why)
{
    const auto& resource = call.environment.resource;
    if (auto noted = mysql::note_lease_end(resource, why); !noted) {
        log::warning(noted.error().message);
    }
    auto server = mysql::connect_local(settings, call.deadline);
    if (!server) {
        send_message(socket, server.error().message);
        return;
    }
    auto closed = mysql::close_writer(call, settings, **server, "");
    if (closed) {
        forget_writer(resource);
    }
    send_message(socket, closed ? said_closed : closed.error().message);
}

} // namespace

LeaseKeeper::LeaseKeeper(
    EventLoop& loop,
    const ocf::Call& call,
    const mysql::Settings& settings,
    const ClusterPolicy& policy,
    Server server)
    : call_(call)
    , settings_(settings)
    , policy_(policy)
    , server_(std::move(server))
    , quorum_(
          loop,
          [this](std::int64_t at_ms, bool quorate) {
              if (lease_) {
                  lease_->corosync_answered(at_ms, quorate);
                  judge();
              }
          })
    , manager_(loop, call)
    , closing_(loop)
    , next_(loop)
    , patience_(loop)
{
}

void LeaseKeeper::start()
{
    is_started_ = settings_.lease.count() > 0;
    if (is_started_) {
        look();
    }
}

std::optional<milliseconds> LeaseKeeper::time_left()
{
    if (!is_started_ || policy_.in_force() || policy_.unmanaged()) {
        return std::nullopt;
    }
    if (!lease_) {
        look(); // a promotion since the last look
    }
    return lease_ && !closing_.running() ? lease_->judge(uptime_ms()).left : milliseconds{0};
}

bool LeaseKeeper::is_needed() const
{
    if (settings_.lease.count() == 0) {
        return false;
    }
    if (mysql::read_host_lease(call_.environment.resource).is_held()) {
        return true;
    }
    // A promotion outlives its executor. It holds this lock until it has marked the host as the
    // writer, so the lock is looked at before the mark.
    const auto lock = mysql::lock_replication(call_.environment.resource, Deadline::after({}));
    const bool may_open = !lock && lock.error().code == Errc::timeout;
    return may_open || lease_ || guards();
}

bool LeaseKeeper::guards() const
{
    if (!server_.runs() || policy_.in_force() || policy_.unmanaged()) {
        return false;
    }
    return mysql::read_agent_state(call_.environment.resource)
        .role.has_lease(call_.environment.node);
}

void LeaseKeeper::look()
{
    next_.set_next(interval, [this] { look(); });
    if (closing_.running()) {
        return;
    }
    if (!guards()) {
        end_lease();
        return;
    }
    if (!lease_) {
        grant();
    }
    lease_->change_rules(rules_of(settings_, policy_));
    lease_->end(mysql::read_host_lease(call_.environment.resource).ended);
    if (const auto at_ms = quorum_.quorate_at()) {
        lease_->corosync_answered(*at_ms, true);
    }
    const auto now = uptime_ms();
    if (manager_.lives()) {
        lease_->manager_seen(now);
    }
    judge();
}

void LeaseKeeper::grant()
{
    lease_.emplace(rules_of(settings_, policy_), uptime_ms());
    quorum_.start();
}

void LeaseKeeper::end_lease()
{
    if (lease_) {
        lease_.reset();
        quorum_.stop();
        manager_.stop();
    }
}

void LeaseKeeper::judge()
{
    const auto verdict = lease_->judge(uptime_ms());
    if (verdict.close && !closing_.running()) {
        close(verdict.reason);
    }
}

void LeaseKeeper::close(const std::string& why)
{
    log::error(
        cat(why,
            ": making the writer read-only, because another host may be about to become writable; "
            "the cluster promotes a writer when the cluster itself works again; check Corosync, "
            "Pacemaker and the network"));
    const auto time = rules_of(settings_, policy_).closing_time();
    auto call = within(call_, time - kill_reserve);
    call.environment.timeout = time;
    auto begun = closing_.begin(
        "mmm-close",
        [call, why, settings = hurried(settings_)](int socket) {
            close_server(socket, call, settings, why);
        },
        [this](const Message& message) { closed(message); });
    if (!begun) {
        kill(begun.error().message);
        return;
    }
    patience_.set(time - kill_reserve, [this] { kill("it did not become read-only in time"); });
}

void LeaseKeeper::closed(const Message& message)
{
    patience_.cancel();
    if (message.text == said_closed) {
        end_lease();
        return;
    }
    kill(
        message.text.empty() ? "the process that sets read_only was killed by a signal"
                             : message.text);
}

void LeaseKeeper::kill(const std::string& why)
{
    closing_.end();
    log::error(cat("could not make the server read-only, killing it instead: ", why));
    server_.kill();
    end_lease();
}

} // namespace mmm::mond
