// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/health_reporter.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/errno_text.h"
#include "lib/base/log.h"
#include "lib/node/agent_state.h"
#include "lib/node/health_file.h"
#include "lib/node/look_file.h"
#include "lib/node/observe.h"
#include "ocf-agent/mond/file_notices.h"
#include "ocf-agent/runtime/open_server.h"

#include <sys/inotify.h>

#include <chrono>
#include <filesystem>
#include <utility>

namespace mmm::mond {

namespace {

constexpr std::chrono::milliseconds report_interval{500};

/// Between two tries at a server that does not let the agent look.
constexpr std::chrono::milliseconds pause_between_looks{5000};

} // namespace

HealthReporter::HealthReporter(
    EventLoop& loop,
    const ocf::Call& call,
    const mysql::Settings& settings,
    const ServerLife& life,
    LeaseKeeper& lease)
    : loop_(loop)
    , call_(call)
    , settings_(settings)
    , life_(life)
    , lease_(lease)
    , next_(loop)
    , looking_(loop)
{
}

HealthReporter::~HealthReporter()
{
    if (notices_.valid()) {
        loop_.unwatch(notices_.get());
    }
}

void HealthReporter::start()
{
    log::failure(mysql::make_health_folder());
    watch_mark();
    server_ = life_.server();
    if (ocf::is_server_open(call_.environment.resource)) {
        opened_at_ms_ = 0;
    }
    next_look_ = Deadline::after(pause_between_looks); // the daemon judges a server that it finds
    report_again();
}

/// Clients wait for the report that follows a promotion.
void HealthReporter::watch_mark()
{
    const auto folder =
        std::filesystem::path(ocf::open_mark_path(call_.environment.resource)).parent_path();
    notices_ = Fd(::inotify_init1(IN_CLOEXEC | IN_NONBLOCK));
    const auto watched =
        notices_.valid() &&
                ::inotify_add_watch(notices_.get(), folder.c_str(), IN_CREATE | IN_DELETE) >= 0
            ? loop_.watch(notices_.get(), [this] { mark_changed(); })
            : Result<>(system_error(cat("watch \"", folder.string(), "\"")));
    if (!watched) {
        log::info(
            cat(watched.error().message, "; load balancers will see a promotion with a delay"));
        notices_.reset();
    }
}

void HealthReporter::mark_changed()
{
    const auto mark = std::filesystem::path(ocf::open_mark_path(call_.environment.resource));
    if (take_notices_of(notices_, mark.filename().string())) {
        opened_at_ms_.reset(); // a mark that is there now is that of a new promotion
        report();
    }
}

void HealthReporter::notice_server()
{
    if (next_.running() && server_sign() != told_) {
        report();
    }
}

void HealthReporter::report_again()
{
    next_.set_next(report_interval, [this] { report_again(); });
    report();
}

model::ServerSign HealthReporter::server_sign() const
{
    if (!life_.server()) {
        return model::ServerSign::stopped;
    }
    return life_.answers() ? model::ServerSign::answers : model::ServerSign::silent;
}

void HealthReporter::note_times(std::int64_t now_ms)
{
    if (std::exchange(server_, life_.server()) != life_.server()) {
        server_since_ms_ = now_ms;
    }
    if (!ocf::is_server_open(call_.environment.resource)) {
        opened_at_ms_.reset();
    } else if (!opened_at_ms_) {
        opened_at_ms_ = now_ms;
    }
}

void HealthReporter::report()
{
    const auto& resource = call_.environment.resource;
    const auto now_ms = uptime_ms();
    note_times(now_ms);
    // The report of the daemon before this one holds until the first login. A load balancer would
    // end its clients' connections at a no.
    if (life_.is_unheard() && server_since_ms_ == 0) {
        return;
    }
    const auto left = opened_at_ms_ ? lease_.time_left() : std::nullopt;
    told_ = server_sign();
    const model::HealthSigns signs{
        .now_ms = now_ms,
        .server = told_,
        .server_since_ms = server_since_ms_,
        .opened_at_ms = opened_at_ms_,
        .lease_left_ms = left ? std::optional<std::int64_t>(left->count()) : std::nullopt,
        .state = mysql::read_agent_state(resource).host.state,
        .look = mysql::last_look(resource)};
    const auto written = mysql::write_health_report(resource, model::report_health(signs));
    const auto trouble = written ? std::string() : written.error().message;
    if (std::exchange(trouble_, trouble) != trouble && !written) {
        log::warning(cat("load balancers get no health report of this host: ", trouble));
    }
    if (model::needs_a_look(signs) && !looking_.running() && next_look_.passed()) {
        look();
    }
}

/// In maintenance no monitor runs, and the replicas serve all the same.
void HealthReporter::look()
{
    next_look_ = Deadline::after(pause_between_looks);
    const auto work = [this](int) {
        const auto server =
            mysql::connect_local(settings_, Deadline::after(settings_.check_timeout));
        if (!server) {
            return; // the business of ServerPing
        }
        if (auto facts = (*server)->read_facts()) {
            mysql::correct_lag(settings_, *facts);
            mysql::note_look(call_.environment.resource, *facts);
        }
    };
    log::failure(looking_.begin("mmm-look", work, [](const Message&) {}));
}

} // namespace mmm::mond
