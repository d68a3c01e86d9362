// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/status.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/surroundings.h"
#include "lib/node/configured_settings.h"
#include "lib/node/observe.h"
#include "lib/tools/adapters/backup_times_file.h"
#include "lib/tools/adapters/cib_tools.h"
#include "lib/tools/adapters/corosync_tools.h"
#include "lib/tools/adapters/scheduler.h"
#include "lib/tools/model/monitoring/status_text.h"
#include "mmm-compat/mmm_control/watch.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <future>
#include <thread>
#include <utility>
#include <vector>

namespace mmm::control {

namespace {

/// Leaves the rest of a second for Pacemaker's answers.
constexpr std::chrono::milliseconds status_patience{700};
/// The forecast wants the writer read before its replicas, but a writer may hang.
constexpr std::chrono::milliseconds status_head_start{150};

/// A thread that was left behind may still be in the client library, so the exit handlers of the
/// libraries must not run. The handler that is registered last runs first.
void skip_exit_handlers()
{
    [[maybe_unused]] static const int registered = ::on_exit(
        [](int code, void*) {
            std::fflush(nullptr);
            ::_exit(code);
        },
        nullptr);
}

/// One query of a host's server, in a thread that nobody joins: the client library's time-outs are
/// whole seconds. The thread has its own copy of everything, and ends at such a time-out.
class StatusQuery {
public:
    StatusQuery(const mysql::Settings& settings, const model::Host& host, Deadline deadline)
    {
        unanswered_.name = host.name;
        unanswered_.address = host.address;
        unanswered_.is_master = host.mode == model::HostMode::master;
        std::packaged_task<model::HostFacts()> task(
            [settings, blank = unanswered_, deadline] { return ask(settings, blank, deadline); });
        answer_ = task.get_future();
        std::thread(std::move(task)).detach();
    }

    [[nodiscard]] bool ends_by(Deadline deadline) const
    {
        return answer_.wait_for(deadline.remaining()) == std::future_status::ready;
    }

    /// Call it once.
    model::HostFacts take(Deadline deadline)
    {
        if (ends_by(deadline)) {
            return answer_.get();
        }
        skip_exit_handlers();
        unanswered_.error = cat("no answer within ", status_patience.count(), " ms");
        return unanswered_;
    }

private:
    /// Not observe_hosts(), which also reads the relay log of a stopped replica. That may take
    /// long.
    static model::HostFacts
    ask(const mysql::Settings& settings, model::HostFacts blank, Deadline deadline)
    {
        const auto server = mysql::connect_host(settings, blank.name, deadline);
        if (!server) {
            blank.error = server.error().message;
            blank.denied = mysql::is_refusal_of_a_living_server(server.error().code);
            return blank;
        }
        auto seen = mysql::observe_local(settings, blank.name, **server);
        seen.address = blank.address;
        return seen;
    }

    model::HostFacts unanswered_;
    std::future<model::HostFacts> answer_;
};

/// Says in `situation` why no server can be asked.
std::vector<StatusQuery> begin_status_queries(model::LossSituation& situation, Deadline deadline)
{
    // view_roles() has found the database in this very configuration.
    const auto settings = mysql::configured_settings(situation.roles.definition);
    std::vector<StatusQuery> queries;
    if (const auto accounts = mysql::read_accounts(settings); !accounts) {
        situation.not_asked = accounts.error().message;
        situation.way_to_ask = "run mmm_control status as root, on a host with a database";
        return queries;
    }
    const auto begin = [&](bool is_writer) {
        for (const auto& host : situation.roles.hosts) {
            if (host.running && host.reachable && host.promoted == is_writer) {
                queries.emplace_back(settings, host, deadline);
            }
        }
    };
    begin(true);
    if (!queries.empty()) {
        static_cast<void>(queries.front().ends_by(deadline.within(status_head_start)));
    }
    begin(false);
    return queries;
}

/// Reads the votes into `situation`, and asks the scheduler about the loss of the writer.
Result<model::Schedule> schedule_for_status(model::LossSituation& situation, Deadline deadline)
{
    const auto tools = environment_value("MMM_PACEMAKER_TOOLS", "/usr/sbin");
    const auto cib = cluster::CibTools(tools).read(deadline);
    situation.votes = cib ? cluster::read_votes(tools, *cib, deadline) : cib.error();
    RETURN_IF_ERROR(cib);
    const auto lost = situation.roles.writer();
    if (lost.empty()) {
        return model::Schedule{};
    }
    const auto xml =
        cluster::simulate_loss(tools, *cib, model::question_of_loss(situation, {lost}), deadline);
    RETURN_IF_ERROR(xml);
    return cluster::parse_schedule(*xml);
}

model::StatusView
observe_status(const ClusterLook& look, const CommandContext& context, const Limits& limits)
{
    model::LossSituation situation;
    situation.cluster = look.cluster;
    situation.roles = look.roles;
    const auto answer_by = Deadline::after(status_patience);
    auto queries = begin_status_queries(situation, answer_by);
    const auto schedule = schedule_for_status(situation, Deadline::after(limits.read));

    model::StatusExtras extras;
    model::ServersSeen servers;
    for (auto& query : queries) {
        const auto& seen = situation.servers.emplace_back(query.take(answer_by));
        servers[seen.name] = seen.facts;
        extras.server_errors[seen.name] = seen.error;
    }
    extras.votes = situation.votes;
    extras.not_asked = situation.not_asked;
    extras.way_to_ask = situation.way_to_ask;
    if (const auto lost = look.roles.writer(); !lost.empty()) {
        extras.writer_loss = model::forecast_loss(situation, {lost}, schedule, local_time_and_zone);
    }
    auto snapshot = model::make_snapshot(
        look.cluster, look.roles, servers, {}, context.cluster.wall_clock_ms() / 1000);
    snapshot.backups = config::read_backup_times(look.roles.database, context.history_directory);
    return model::make_status_view(snapshot, look.cluster, look.roles, extras, local_time_and_zone);
}

model::StatusView blind_status(const Error& error, const CommandContext& context)
{
    // blind_reply() adds who may ask the cluster.
    const auto told = blind_reply(error).error;
    const auto snapshot = model::unreachable_snapshot(
        {}, told.empty() ? error.message : told, {}, context.cluster.wall_clock_ms() / 1000);
    return model::make_status_view(snapshot, {}, {}, {}, local_time_and_zone);
}

Reply status_once(const CommandLine& line, const CommandContext& context, const Limits& limits)
{
    const auto look = look_at_cluster(context.cluster, line.cluster, limits);
    const auto view =
        look ? observe_status(*look, context, limits) : blind_status(look.error(), context);
    model::StatusStyle style;
    style.width = context.width == 0 ? style.width : context.width;
    style.colour = context.terminal && environment_value("NO_COLOR").empty() &&
                   environment_value("TERM") != "dumb";
    Reply reply{line.command->json ? model::status_json(view) : model::status_text(view, style)};
    reply.exit_status = look ? 0 : 1;
    reply.is_bad_news = view.level != model::StatusLevel::ok;
    return reply;
}

/// A terminal is redrawn each time, with the time, so that a command that hangs is noticed.
/// Otherwise text is printed when it has changed, and JSON as one line for each check.
Reply watch_status(const CommandLine& line, const CommandContext& context, const Limits& limits)
{
    const bool is_json = line.command->json;
    std::string shown;
    while (context.cluster.interrupted() == 0) {
        auto text = status_once(line, context, limits).output;
        if (context.cluster.interrupted() != 0) {
            break; // the signal may have cut this check short
        }
        if (is_json) {
            context.cluster.say(text);
        } else if (context.terminal) {
            constexpr std::string_view clear_screen = "\033[H\033[J";
            const auto checked = local_time_and_zone(context.cluster.wall_clock_ms() / 1000);
            context.cluster.say(
                cat(clear_screen, text, "\n\nChecked at ", checked, ". Press Ctrl-C to stop."));
        } else if (text != shown) {
            context.cluster.say(cat(text, "\n"));
        }
        shown = std::move(text);
        context.cluster.pause(*line.command->watch);
    }
    Reply end;
    end.silent = true;
    end.exit_status = exit_status(context.cluster);
    return end;
}

} // namespace

Reply status(const CommandLine& line, const CommandContext& context, const Limits& limits)
{
    return line.command->watch ? watch_status(line, context, limits)
                               : status_once(line, context, limits);
}

} // namespace mmm::control
