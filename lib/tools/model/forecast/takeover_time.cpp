// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// About how long a takeover leaves clients without writes.
#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/cluster/cluster_fencing.h"
#include "lib/model/cluster/watchdog.h"
#include "lib/model/writer/host_lease.h"
#include "lib/model/writer/writer_lease.h"
#include "lib/tools/model/control/prospects.h"
#include "lib/tools/model/forecast/loss_case.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// The scheduler, the promotion, its notifications and the address (docs/performance.md).
constexpr std::chrono::milliseconds usual_takeover{1000};

void add_time(TimeAway& away, std::chrono::milliseconds time, std::string_view what)
{
    constexpr std::chrono::milliseconds negligible{50};
    if (time >= negligible) {
        away.about += time;
        away.parts.push_back(cat(time.count(), " ms ", what));
    }
}

std::chrono::seconds interval_among(const NameValues& values, std::string_view name)
{
    return std::chrono::seconds(parse_interval(value_of(values, name)).value_or(0));
}

bool takes_silence_for_off(const ResourceDefinition& device)
{
    return device.agent == "stonith:fence_mmm" &&
           !contains(split(value_of(device.parameters, "verify"), ", \t"), "status");
}

void add_fencing_time(const LossCase& at, TimeAway& away)
{
    const auto& configuration = at.now.cluster.configuration;
    const auto& properties = configuration.properties;
    const auto by_lease = view_fencing(at.now.cluster).by_lease;
    if (std::ranges::all_of(
            at.forecast.lost, [&](const auto& host) { return contains(by_lease, host); })) {
        add_time(away, host_lease_for({}), "more until the lost host's fencing lease has run out");
        return;
    }
    bool has_device = false;
    std::chrono::seconds delay{0};
    for (const auto& device : configuration.resources) {
        if (device.agent.starts_with("stonith:")) {
            has_device = true;
            delay = std::max(
                {delay,
                 interval_among(device.parameters, "pcmk_delay_base"),
                 interval_among(device.parameters, "pcmk_delay_max")});
        }
    }
    // Pacemaker spares the node with the writer only where the others are no majority.
    if (2 * at.forecast.lost.size() >= at.now.cluster.status.nodes.size()) {
        delay += interval_among(properties, "priority-fencing-delay");
    }
    add_time(away, delay, "of fencing delays at most");
    const auto watchdog = interval_among(properties, watchdog_wait_name(properties));
    if (!has_device && watchdog.count() > 0) {
        add_time(away, watchdog, "for the watchdog");
    } else {
        away.unmeasured.emplace_back("the time that fencing takes");
        away.needs_fencing = true;
    }
}

void add_backlog_time(const LossCase& at, TimeAway& away)
{
    const auto& host = at.forecast.writer;
    const auto seen = at.now.times.catch_up.find(host);
    const auto wait =
        seen == at.now.times.catch_up.end() ? std::nullopt : predicted_wait(seen->second);
    const auto what = cat("for ", host, " to apply its backlog");
    const auto told = at.now.times.backlogs.find(host);
    const bool has_told = told != at.now.times.backlogs.end();
    away.backlog = wait.value_or(std::chrono::seconds(has_told ? told->second.seconds : 0));
    add_time(away, away.backlog, what);
    if (wait || (has_told && told->second.is_measured)) {
        return;
    }
    const auto* writer = at.answer_of(at.forecast.writer_before);
    const auto* next = at.answer_of(host);
    const auto lacks =
        writer == nullptr || next == nullptr
            ? 0
            : writer->facts->executed.of_writers().count_beyond(next->facts->executed);
    away.unmeasured.push_back(
        cat("the time ", what, lacks == 0 ? "" : cat(" (", lacks, " transactions)")));
}

} // namespace

std::string TimeAway::in_brief() const
{
    const auto seconds =
        std::max<std::int64_t>(std::chrono::round<std::chrono::seconds>(about).count(), 1);
    return unmeasured.size() > (needs_fencing ? 1U : 0U)
               ? cat("at least ", seconds, " s")
               : cat("about ", seconds, " s", needs_fencing ? " plus fencing" : "");
}

TimeAway foresee_takeover_time(const LossCase& at)
{
    TimeAway away;
    const auto& times = at.now.times;
    if (times.notice) {
        add_time(away, *times.notice, "until Corosync notices");
    } else {
        away.unmeasured.emplace_back("the time until Corosync notices");
    }
    if (at.now.votes && at.now.votes->device > 0) {
        away.unmeasured.emplace_back("the time until the quorum device decides");
    }
    if (at.now.cluster.status.stonith_enabled) {
        add_fencing_time(at, away);
    }
    const bool is_fencing_certain =
        at.now.cluster.status.stonith_enabled &&
        std::ranges::none_of(at.now.cluster.configuration.resources, takes_silence_for_off);
    if (!is_fencing_certain && at.is_lost(at.forecast.writer_before)) {
        add_time(
            away,
            time_to_outlast(times.lease),
            "until the lost writer's self-demotion timeout has passed");
    }
    add_backlog_time(at, away);
    add_time(away, usual_takeover, "for the promotion");
    return away;
}

} // namespace mmm::model
