// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/status.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/surroundings.h"
#include "lib/config/history_file.h"
#include "lib/node/configured_settings.h"
#include "lib/node/observe.h"
#include "lib/tools/adapters/backup_times_file.h"
#include "lib/tools/model/monitoring/status_text.h"
#include "lib/tools/observe/observer.h"
#include "mmm-compat/mmm_control/watch.h"

#include <utility>
#include <vector>

namespace mmm::control {

namespace {

/// A check wakes somebody, and a login with TLS on a busy host is no reason for that.
constexpr std::chrono::milliseconds check_patience{2000};

/// Not observe_hosts(), which also reads the relay log of a stopped replica. That may take long.
model::HostFacts
ask_as_agent(const mysql::Settings& settings, model::HostFacts blank, Deadline deadline)
{
    const auto server = mysql::connect_host(settings, blank.name, deadline);
    if (!server) {
        mysql::note_error(blank, server.error());
        return blank;
    }
    auto seen = mysql::observe_local(settings, blank.name, **server);
    seen.address = blank.address;
    return seen;
}

/// A check wakes somebody, so what may be the moment of a switchover has to last. Nagios waits 10
/// s.
model::Assessment confirm_problems(
    model::Assessment judged,
    const CommandLine& line,
    const CommandContext& context,
    const Limits& limits)
{
    constexpr int most_looks = 5;
    constexpr std::chrono::seconds between_looks{1};
    const auto deadline = Deadline::after(most_looks * between_looks);
    for (int looks = 0; looks < most_looks && judged.may_pass() && !deadline.passed() &&
                        context.cluster.interrupted() == 0;
         ++looks) {
        context.cluster.pause(between_looks);
        judged = model::assess(
            observe_all(look_at_cluster(context.cluster, line.cluster, limits), context, limits),
            local_time_and_zone);
    }
    return judged;
}

Reply status_once(const CommandLine& line, const CommandContext& context, Limits limits)
{
    if (line.command->check) {
        limits.status = check_patience;
    }
    const auto look = look_at_cluster(context.cluster, line.cluster, limits);
    const auto snapshot = snapshot_of(look, context, limits);
    if (line.command->check) {
        auto [text, exit_status] =
            model::check_result(confirm_problems(snapshot.assessment, line, context, limits));
        return Reply{std::move(text), exit_status};
    }
    const auto view = model::make_status_view(snapshot, local_time_and_zone);
    model::StatusStyle style;
    style.width = context.width == 0 ? style.width : context.width;
    style.colour = context.terminal && environment_value("NO_COLOR").empty() &&
                   environment_value("TERM") != "dumb";
    Reply reply{line.command->json ? model::status_json(view) : model::status_text(view, style)};
    reply.exit_status = look ? 0 : 1;
    reply.has_colours = style.colour;
    reply.is_bad_news = snapshot.assessment.level != model::StatusLevel::ok;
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
            context.cluster.draw(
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

model::ClusterSnapshot
snapshot_of(const Result<ClusterLook>& look, const CommandContext& context, const Limits& limits)
{
    auto seen = observe_all(look, context, limits);
    const auto history = config::HistoryFile(seen.roles.database, context.history_directory).read();
    return model::make_snapshot(std::move(seen), history.value_or({}), local_time_and_zone);
}

model::Observation
observe_all(const Result<ClusterLook>& look, const CommandContext& context, const Limits& limits)
{
    model::Observation seen;
    seen.taken_at = context.cluster.wall_clock_ms() / 1000;
    if (!look) {
        const auto told = blind_reply(look.error()).error; // adds who may ask the cluster
        seen.unread = told.empty() ? look.error().message : told;
        return seen;
    }
    seen.cluster = look->cluster;
    seen.roles = look->roles;
    seen.backups = config::read_backup_times(seen.roles.database, context.history_directory);
    auto settings = mysql::configured_settings(seen.roles.definition);
    settings.is_routine = true; // a monitoring system may call this every minute
    if (const auto accounts = mysql::read_accounts(settings); !accounts) {
        seen.not_asked = accounts.error().message;
        seen.way_to_ask = model::advise(
            "run {} as root, on a host with a database", model::mention("mmm_control status"));
    }
    monitoring::Observer(context.tools)
        .complete(
            seen,
            std::bind_front(ask_as_agent, settings),
            limits.status,
            Deadline::after(limits.read));
    return seen;
}

} // namespace mmm::control
