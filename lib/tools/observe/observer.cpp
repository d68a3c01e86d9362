// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/observe/observer.h"

#include "lib/base/clock.h"
#include "lib/base/replace_file.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/cluster/corosync_times.h"
#include "lib/cluster/read_cluster_view.h"
#include "lib/model/cluster/fence_devices.h"
#include "lib/model/host/replica_lag.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/configured_settings.h"
#include "lib/tools/adapters/cib_tools.h"
#include "lib/tools/adapters/corosync_tools.h"
#include "lib/tools/adapters/fencer.h"
#include "lib/tools/adapters/scheduler.h"
#include "lib/tools/model/control/running_transfers.h"
#include "lib/tools/model/findings/holdbacks.h"

#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <future>
#include <thread>

namespace mmm::monitoring {

namespace {

/// The forecast wants the writer read before its replicas, but a writer may hang.
constexpr std::chrono::milliseconds writers_head_start{150};
/// Rules with dates change the scheduler's answer without a change of the CIB.
constexpr std::chrono::seconds schedule_lasts{300};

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

/// Nobody joins the threads: the client library's time-outs are whole seconds. Each host is added
/// to `seen`, so far without an answer.
std::vector<std::future<model::HostFacts>>
begin_queries(model::Observation& seen, const AskServer& ask, Deadline deadline)
{
    std::vector<std::future<model::HostFacts>> answers;
    auto hosts = seen.roles.hosts;
    std::ranges::stable_partition(hosts, &model::Host::promoted);
    for (const auto& host : hosts) {
        if (!host.running || !host.reachable || !seen.not_asked.empty()) {
            continue;
        }
        auto& blank = seen.servers.emplace_back();
        blank.name = host.name;
        blank.address = host.address;
        blank.is_master = host.mode == model::HostMode::master;
        std::packaged_task<model::HostFacts()> task([=] { return ask(blank, deadline); });
        answers.push_back(task.get_future());
        std::thread(std::move(task)).detach();
        if (host.promoted) {
            answers.back().wait_for(writers_head_start);
        }
    }
    return answers;
}

/// `measured` is the attribute "behind", by host. Without it a server's own figure proves nothing.
void correct_lags(model::Observation& seen, const Result<model::NameValues>& measured)
{
    for (auto& server : seen.servers) {
        const auto lag = measured ? model::value_of(*measured, server.name) : "unknown";
        if (!lag.empty() && lag != model::lag_as_reported && server.facts && server.facts->link &&
            server.facts->link->lag_seconds) {
            server.facts->link->lag_seconds = parse_number<std::int64_t>(lag);
        }
    }
}

void take_reports(const Result<model::NameValues>& told, const auto& parse, auto& by_host)
{
    for (const auto& [host, text] : told.value_or({})) {
        by_host[host] = parse(text);
    }
}

} // namespace

Result<model::ClusterStatus>
read_status_with_transfers(const cluster::PacemakerTools& tools, Deadline deadline)
{
    auto status = cluster::read_cluster_status(tools, deadline);
    RETURN_IF_ERROR(status);
    for (const auto& host : model::hosts_in_transfer(*status)) {
        const auto name = model::attribute_name("transfer", host);
        std::ranges::find(status->nodes, host, &model::ClusterNode::name)->attributes[name] =
            tools.read_node_attribute(name, host, deadline).value_or("");
    }
    return status;
}

Result<model::UnlistedValues> read_unlisted_values(
    const cluster::PacemakerTools& tools,
    const model::ClusterConfiguration& configuration,
    const model::MmmView& roles,
    Deadline deadline)
{
    model::UnlistedValues values;
    const auto read = [&](model::Stored what, model::NameValues& texts) -> Result<> {
        auto found =
            tools.read_attribute_of_all(model::attribute_name(what, roles.database), deadline);
        RETURN_IF_ERROR(found);
        texts = *std::move(found);
        return {};
    };
    RETURN_IF_ERROR(read("notes", values.notes));
    RETURN_IF_ERROR(read("current", values.current));
    RETURN_IF_ERROR(read("opened", values.opened));
    if (roles.writer().empty()) { // a writer that is open has no closing that counts
        RETURN_IF_ERROR(read("closed", values.closed));
    }
    // Last, because each change of the records that the hosts have seen raises it.
    auto epoch = tools.read_epoch(roles.database, deadline);
    RETURN_IF_ERROR(epoch);
    values.epoch = *std::move(epoch);
    if (values.epoch.stamp != model::value_of(configuration.properties, "mmm-epoch")) {
        auto newer = cluster::read_cluster_configuration(tools, deadline);
        RETURN_IF_ERROR(newer);
        values.newer_configuration = *std::move(newer);
    }
    return values;
}

void Observer::complete(
    model::Observation& seen,
    const AskServer& ask,
    std::chrono::milliseconds patience,
    Deadline deadline)
{
    const auto answer_by = Deadline::after(patience);
    auto answers = begin_queries(seen, ask, answer_by);
    // First: on a busy host, where lag matters most, the scheduler may use up all the time.
    const auto lags = answers.empty()
                          ? model::NameValues()
                          : cluster::PacemakerTools(tools_).read_attribute_of_all(
                                model::attribute_name("behind", seen.roles.database), answer_by);
    // Beside the scheduler, which takes longer. Without the servers no promotion can be foreseen.
    auto unlisted = std::async(answers.empty() ? std::launch::deferred : std::launch::async, [&] {
        return read_unlisted_values(
            cluster::PacemakerTools(tools_), seen.cluster.configuration, seen.roles, deadline);
    });
    auto times = std::async(answers.empty() ? std::launch::deferred : std::launch::async, [&] {
        return read_times(seen.roles, deadline);
    });
    // Also without servers: a full disk may be why none runs.
    const auto read_reports = [&](model::Stored what) {
        return std::async(
            std::launch::async, [&, name = model::attribute_name(what, seen.roles.database)] {
                return cluster::PacemakerTools(tools_).read_attribute_of_all(name, deadline);
            });
    };
    auto disks = read_reports("disks");
    auto settings = read_reports("variables");
    auto backups = read_reports("backed-up");
    if (const auto& dc = seen.cluster.status.dc; dc.empty()) {
        seen.is_at_work = true; // on an election
    } else if (model::awaits_pacemaker(seen)) {
        const auto is_idle = cluster::PacemakerTools(tools_).is_idle(dc, deadline.within(patience));
        seen.is_at_work = is_idle ? std::optional(!*is_idle) : std::nullopt;
    }
    seen.votes = read_votes(deadline);
    add_fence_targets(seen.cluster, deadline);
    const std::vector lost{seen.roles.writer()};
    // A site may do without the monitoring account, and shall not pay for an answer that needs it.
    const bool foresees = !lost.front().empty() && (seen.not_asked.empty() || !seen.is_by_monitor);
    const auto scheduled =
        foresees ? schedule(model::question_of_loss(seen, lost), deadline) : model::Schedule();
    for (std::size_t i = 0; i < answers.size(); ++i) {
        if (answers[i].wait_for(answer_by.remaining()) == std::future_status::ready) {
            seen.servers[i] = answers[i].get();
        } else {
            skip_exit_handlers();
            seen.servers[i].error = cat("no answer within ", patience.count(), " ms");
        }
    }
    correct_lags(seen, lags);
    take_reports(disks.get(), model::parse_disks, seen.disks);
    take_reports(settings.get(), model::ReportedSettings::parse, seen.settings);
    take_reports(backups.get(), model::KnownBackups::parse, seen.known_backups);
    if (!answers.empty()) {
        seen.unlisted = unlisted.get();
        seen.times = times.get();
    }
    if (foresees) {
        seen.writer_loss = model::forecast_loss(seen, lost, scheduled, local_time_and_zone);
    }
}

model::LossTimes Observer::read_times(const model::MmmView& roles, Deadline deadline)
{
    if (notice_end_.passed()) {
        notice_ = cluster::read_notice_time(tools_, deadline);
        notice_end_ = Deadline::after(schedule_lasts);
    }
    const auto settings = mysql::configured_settings(roles.definition);
    model::LossTimes times;
    times.notice = notice_;
    times.lease = settings.lease;
    times.acknowledgement_timeout = settings.acknowledgement_timeout;
    const auto told = cluster::PacemakerTools(tools_).read_attribute_of_all(
        model::attribute_name("backlog", roles.database), deadline);
    for (const auto& [host, text] : told.value_or({})) {
        if (auto report = model::BacklogReport::parse(text)) {
            if (!times.notice && report->notice_ms > 0) {
                times.notice = std::chrono::milliseconds(report->notice_ms);
            }
            times.backlogs[host] = *std::move(report);
        }
    }
    return times;
}

void Observer::add_fence_targets(model::ClusterView& view, Deadline deadline)
{
    const bool is_needed =
        std::ranges::any_of(view.configuration.resources, [&](const auto& device) {
            return model::can_switch_off(device) && !model::names_node(device, "").has_value() &&
                   (fence_targets_end_.passed() || !fence_targets_.contains(device.id));
        });
    if (is_needed) {
        fence_targets_ = cluster::read_fence_targets(
                             tools_, view.status.nodes, deadline.within(deadline.remaining() / 2))
                             .value_or({});
        fence_targets_end_ = Deadline::after(schedule_lasts);
    }
    view.status.fence_targets = fence_targets_;
}

Result<model::Votes> Observer::read_votes(Deadline deadline)
{
    cib_ = cluster::CibTools(tools_).read(deadline);
    return cib_ ? cluster::read_votes(tools_, *cib_, deadline) : cib_.error();
}

Result<model::Schedule> Observer::schedule(const model::LossQuestion& question, Deadline deadline)
{
    RETURN_IF_ERROR(cib_);
    const auto key =
        cat(join(question.failing, ","), question.quorate ? " quorate " : " inquorate ");
    // The first tag of a CIB has its version, which each change raises.
    const auto asked = cat(
        cib_->substr(0, cib_->find('>')), " ", key, wall_clock() / schedule_lasts.count(), "\n");
    auto& memo = memos_[key];
    if (memo.empty() && !memo_file_.empty()) {
        memo = read_whole_file(memo_file_);
    }
    if (!memo.starts_with(asked)) {
        const auto xml = cluster::simulate_loss(tools_, *cib_, question, deadline);
        RETURN_IF_ERROR(xml);
        memo = asked + *xml;
        if (!memo_file_.empty()) { // without the file the next run only takes longer
            static_cast<void>(
                replace_file(memo_file_, memo, readable_by_all, Lasting::until_reboot));
        }
    }
    return cluster::parse_schedule(std::string_view(memo).substr(asked.size()));
}

} // namespace mmm::monitoring
