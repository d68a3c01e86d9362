// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/recovery/start_pauses.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/host/promotion_score.h"
#include "lib/model/host/slow_work.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/read_options.h"
#include "ocf-agent/mysql/host/disk_report.h"
#include "ocf-agent/mysql/host/progress.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/check_settings.h"
#include "ocf-agent/mysql/server/disk_room.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <unistd.h>

#include <algorithm>

namespace mmm::mysql {

namespace {

constexpr std::chrono::seconds between_looks_for_repair{3};
/// While clients cannot write, a pause ends after this time: this host may be their only writer.
constexpr std::chrono::seconds pause_while_needed{10};

std::string pause_attribute(const Settings& settings)
{
    return cat("last-failure-", settings.resource, "#pause_0");
}

/// What an operator changes when he repairs a server that does not start.
struct Surroundings {
    model::OptionList options;
    std::optional<FileVersion> program;
    std::optional<FileVersion> data;
    bool is_usable = false;
    bool has_full_disk = false;

    bool operator==(const Surroundings&) const = default;
};

Surroundings look_around(const ocf::Call& call, const Settings& settings, DiskReport& disks)
{
    disks.renew(call);
    return {
        read_server_options(settings.binary, settings.config).value_or({}),
        version_of(settings.binary),
        version_of(settings.datadir),
        has_room(settings.datadir) && !find_killed_server(settings) &&
            check_settings(call, settings),
        disks.has_full_disk()};
}

/// This server may be the next writer, or the replica for which commits wait.
bool may_clients_wait(const Settings& settings)
{
    const cluster::PacemakerTools tools;
    const auto deadline = Deadline::after(tool_budget);
    const auto scores = tools.read_attribute_of_all(cat("master-", settings.resource), deadline);
    const auto waits =
        tools.read_attribute_of_all(model::attribute_name("waiting", settings.resource), deadline);
    const auto is_writer = [](const auto& each) {
        return parse_number<int>(each.second) == model::score::writer;
    };
    const auto has_waiting_commits = [](const auto& each) { return !each.second.empty(); };
    return !scores || !waits || std::ranges::none_of(*scores, is_writer) ||
           std::ranges::any_of(*waits, has_waiting_commits);
}

Result<> sit_out_pause(const ocf::Call& call, const Settings& settings, std::chrono::seconds pause)
{
    DiskReport disks(settings);
    const auto before = look_around(call, settings, disks);
    const auto shortest = Deadline::after(pause_while_needed);
    wait_for(Deadline::after(pause), between_looks_for_repair, [&] {
        return look_around(call, settings, disks) != before ||
               (shortest.passed() && may_clients_wait(settings));
    });
    // Pacemaker 2.1.5 would not look again by itself before cluster-recheck-interval has passed.
    return cluster::PacemakerTools().delete_node_attribute(
        pause_attribute(settings), Deadline::after(tool_budget), call.environment.node);
}

model::FailedStarts count_failed_start(const std::string& path)
{
    const auto noted = read_state_file(path);
    const auto failed = model::with_failed_start(
        {number_of(noted, "count"), number_of(noted, "first"), number_of(noted, "last")},
        uptime_ms());
    log::failure(write_state_file(
        path,
        {{"count", cat(failed.count)},
         {"first", cat(failed.first_ms)},
         {"last", cat(failed.last_ms)}}));
    return failed;
}

} // namespace

void pace_starts(const ocf::Call& call, const Settings& settings, StartResult result)
{
    if (!call.environment.promotable) {
        return;
    }
    auto now = call; // the start may have used up its time
    now.deadline = Deadline::after(hearsay_budget);
    // A cleanup has ended the last pause.
    log::failure(end_job(settings.resource, jobs::start_pause, now.deadline));
    const auto path = model::stored_path("mysql-R.failing", settings.resource);
    // mmm_mond, which measures the disks otherwise, runs only beside a server.
    if (result == StartResult::failed || ::unlink(path.c_str()) == 0) {
        DiskReport(settings).renew(call);
    }
    if (result == StartResult::succeeded) {
        return;
    }
    const auto failed = count_failed_start(path);
    const auto pause = model::pause_before_start(failed);
    if (pause.count() == 0) {
        return;
    }
    auto begun = cluster::PacemakerTools().set_node_attribute(
        pause_attribute(settings),
        cat(wall_clock() + pause.count()),
        now.deadline,
        call.environment.node);
    const auto sit_out = [=](Deadline) { return sit_out_pause(call, settings, pause); };
    begun = begun ? start_job(settings.resource, jobs::start_pause, sit_out) : std::move(begun);
    log::failure(begun);
    if (begun) {
        log::notice(
            cat("the server's start has failed ",
                failed.count,
                " times: the next attempt is in ",
                pause.count(),
                " s, or after pcs resource cleanup ",
                settings.resource));
        tell_work(now, settings, model::HostProgress::Work::pausing);
    }
}

} // namespace mmm::mysql
