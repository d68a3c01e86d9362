// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/checks/check_table.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/housekeeping.h"
#include "lib/base/log.h"
#include "lib/base/state_file.h"
#include "lib/base/wait.h"
#include "lib/cluster/corosync_nodes.h"
#include "lib/cluster/corosync_times.h"
#include "lib/config/history_file.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/binlog_archive.h"
#include "lib/node/client_hold.h"
#include "ocf-agent/mond/checks/damage_watch.h"
#include "ocf-agent/mond/checks/failover_logins.h"
#include "ocf-agent/mond/checks/option_watch.h"
#include "ocf-agent/mond/checks/published_facts.h"
#include "ocf-agent/mond/checks/reach_watch.h"
#include "ocf-agent/mond/checks/session_watch.h"
#include "ocf-agent/mond/checks/stale_failures.h"
#include "ocf-agent/mond/checks/trying_client.h"
#include "ocf-agent/mond/checks/writer_probe.h"
#include "ocf-agent/mond/commit_progress.h"
#include "ocf-agent/mond/page_lists.h"
#include "ocf-agent/mysql/checks/check_runner.h"
#include "ocf-agent/mysql/host/disk_report.h"
#include "ocf-agent/mysql/host/promise_watch.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/host/unsafe_tables.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/memory/recorder.h"

#include <unistd.h>

#include <functional>
#include <utility>

namespace mmm::mond {

namespace {

using model::Checked;
using namespace std::chrono_literals;

constexpr auto each_round = 0s;
constexpr std::chrono::milliseconds usual_round = 3s;

/// All replicas log in within the same second, as far as their clocks agree. The writer lists its
/// sockets in each second with a new connection (client_share.h), which costs more than the logins.
std::chrono::milliseconds time_to_common_round()
{
    const auto rest = usual_round - std::chrono::milliseconds(wall_clock_ms()) % usual_round;
    return rest < 1s ? rest + usual_round : rest;
}

/// A Corosync that does not answer has a finding of its own.
Result<Checked> check_stalls(const ocf::Call& call)
{
    const auto stalls =
        cluster::read_stalls("/usr/sbin", cluster::corosync_pid_file, call.deadline);
    if (stalls && stalls->empty()) {
        return Checked();
    }
    const auto limit = cluster::read_notice_time("/usr/sbin", call.deadline);
    if (!stalls || !limit) {
        return Checked{mysql::read_agent_state(call.environment.resource).doubts_of("stalls")};
    }
    const auto doubt = model::doubt_of_stalls(*stalls, *limit, wall_clock_ms());
    return doubt ? Checked{{*doubt}} : Checked();
}

Checked as_risk(const std::optional<model::Advice>& fault)
{
    if (!fault) {
        return {};
    }
    return {{{model::Trouble::risk, fault->cause, fault->next}}};
}

Result<Checked> check_engines(const mysql::Settings& settings, const ocf::Call& /*call*/)
{
    const auto tables = mysql::find_tables_without_transactions(settings.datadir);
    RETURN_IF_ERROR(tables);
    return tables->empty() ? Checked() : as_risk(model::engines_fault(*tables));
}

Result<Checked> check_lease(const mysql::Settings& settings, const ocf::Call& call)
{
    const auto fault = mysql::find_lease_fault(settings, call.deadline);
    RETURN_IF_ERROR(fault);
    return as_risk(*fault);
}

Result<Checked> check_nftables(const mysql::Settings& settings, const ocf::Call& call)
{
    const bool is_needed = model::commits_need_replica(settings.durability);
    const auto held =
        is_needed ? mysql::check_client_hold(settings.port, call.deadline) : Result<>();
    if (held || held.error().code == Errc::timeout) {
        RETURN_IF_ERROR(held);
        return Checked();
    }
    return as_risk(
        model::Advice{
            cat("if this host is cut off as the writer, it cannot hold back its clients, and "
                "confirmed commits can be lost (",
                held.error().message,
                ")"),
            "install nftables"});
}

/// A firewall reload can bring back a saved lease. Nobody would renew it, so it would block the
/// port.
Result<Checked> remove_reloaded_lease(const mysql::Settings& settings, const ocf::Call& /*call*/)
{
    const auto is_held = [&] { return mysql::read_host_lease(settings.resource).is_held(); };
    // Asked again afterwards, because a lease that begins is noted before it has rules.
    if (!is_held() && mysql::has_lease_rules(settings.port) && !is_held()) {
        log::notice(
            "removing the nftables rules of an old fencing lease, which a reload has brought back");
        RETURN_IF_ERROR(mysql::remove_stale_lease_rules(settings.port));
    }
    return Checked();
}

/// For upkeep, which has no result.
auto without_doubts(std::function<void(const ocf::Call&)> work)
{
    return [work = std::move(work)](const ocf::Call& call) {
        work(call);
        return Checked();
    };
}

void keep_client_view(
    const ocf::Call& call, const mysql::Settings& settings, const mysql::ClientView& view)
{
    if (view == mysql::read_agent_state(settings.resource).clients) {
        return;
    }
    mysql::update_agent_state(settings.resource, [&](mysql::AgentState& state) {
        if (!state.commits.wait && view.commit_wait != state.clients.commit_wait) {
            mysql::want_if_any(
                model::attribute_name("waiting", settings.resource),
                view.commit_wait ? view.commit_wait->to_text() : "",
                state);
        }
        state.clients = view;
    });
    mysql::publish(call, settings);
}

void settle_child(mysql::Settings& settings)
{
    // It must not hold the daemon's lock and connections.
    ::close_range(STDERR_FILENO + 1, ~0U, 0);
    log::open_again();
    settings.is_routine = true;
}

} // namespace

void run_quick_checks(const ocf::Call& call, mysql::Settings settings)
{
    using enum model::CheckRole;
    settle_child(settings);
    auto view = mysql::read_agent_state(settings.resource).clients;
    LocalServer local(settings);
    SpareConnection spare(view);
    CommitProgress commits(settings);
    SessionWatch sessions(settings, local, spare);
    WriterProbe probe(settings, local, view);
    DamageWatch damage(settings, view);
    ReachWatch reach(settings, view);
    StaleFailures failures;
    mysql::DiskReport disks(settings);
    const auto check_commits = [&](const ocf::Call& now) {
        commits.run(
            now,
            mysql::read_agent_state(settings.resource).role.writer == now.environment.node,
            spare);
        view.commit_wait = commits.seen().wait();
        view.hung_server = commits.hung_server();
        return Checked{{}, commits.seen().is_suspicious()};
    };
    const auto keep_up = [&](const ocf::Call& now) {
        keep_client_view(now, settings, view);
        if (const auto server = local.close()) {
            disks.find_logs(*server);
            serve_warming(settings, now.environment.node, *server);
        }
        disks.renew(now);
    };
    // clang-format off
    mysql::CheckRunner runner(settings, {
        // name, question, role, interval, budget, interval while unsettled
        {{"commits", "whether commits end", any, each_round, 30s, 1s}, check_commits},
        // In every second round: listing thousands of sessions is costly.
        {{"sessions", "whether clients get connections, and their writes get through", any, 5500ms, 30s, 3s},
         std::bind_front(&SessionWatch::run, &sessions)},
        {{"writer", "this host's lag", any, each_round, 30s, 1s}, std::bind_front(&WriterProbe::run, &probe)},
        {{"damage", "the server's log", any, each_round, 5s}, std::bind_front(&DamageWatch::run, &damage)},
        {{"reach", "who reaches the writer", any, each_round, 30s, 1s}, std::bind_front(&ReachWatch::run, &reach)},
        {{"firewall", "old firewall rules", any, each_round, 5s}, std::bind_front(remove_reloaded_lease, settings)},
        {{"upkeep", "the host's upkeep", any, each_round, 30s}, without_doubts(keep_up)},
        {{"stalls", "whether the host stalls", any, 30s, 1s, 5s, 30s}, check_stalls},
        {{"failures", "old failed actions", any, 8s, 11s}, without_doubts(std::bind_front(&StaleFailures::run, &failures))}});
    // clang-format on
    for (;;) {
        const auto pause = runner.run(call, usual_round);
        pause_for(pause < usual_round ? pause : time_to_common_round());
    }
}

void run_slow_checks(const ocf::Call& call, mysql::Settings settings)
{
    using enum model::CheckRole;
    using std::bind_front;
    settle_child(settings);
    RoleLinks links(settings);
    ClientTries tries(settings, links);
    OwnAccounts accounts(settings);
    SettingsReport variables(settings);
    const auto share_history = [&, told = std::int64_t{0}](const ocf::Call& now) mutable {
        const auto written = version_of(config::HistoryFile(settings.resource).path())
                                 .value_or(FileVersion())
                                 .written_ns;
        if (std::exchange(told, written) != written) {
            mysql::tell_own_history(settings.resource, now.environment.node);
        }
        mysql::collect_losses(settings.resource);
    };
    // clang-format off
    mysql::CheckRunner runner(settings, {
        // name, question, role, interval, budget, interval while unsettled, first pause, looks twice
        {{"options", "the option files", any, 5s, 10s, 5s, 0s}, bind_front(check_option_files, settings)},
        {{"links", "this host's network", any, each_round, 10s}, bind_front(&RoleLinks::run, &links)},
        {{"tries", "whether clients reach the addresses", replica, 5s, 60s, 1s, 5s},
         bind_front(&ClientTries::run, &tries)},
        // A new account takes a moment to replicate.
        {{"application", "whether the application could log in here", candidate, 20s, 15s, 20s, 5s, true},
         bind_front(&ClientTries::compare_ways_in, &tries)},
        {{"accounts", "when passwords and certificates expire", any, housekeeping_interval(30s), 30s, 5s, 15s},
         bind_front(&OwnAccounts::run, &accounts)},
        // A host that does not answer may be going down right now.
        {{"logins", "the logins that a failover needs", any, housekeeping_interval(30s), 60s, 5s, 15s, true},
         bind_front(check_logins, settings)},
        {{"engines", "the tables' engines", any, 15min, 60s}, bind_front(check_engines, settings)},
        {{"lease", "the lease against Corosync's token", master, 15min, 5s}, bind_front(check_lease, settings)},
        {{"nftables", "whether clients can be held back", master, 15min, 5s}, bind_front(check_nftables, settings)},
        {{"drift", "whether its settings differ", any, housekeeping_interval(20s), 10s},
         bind_front(&SettingsReport::run, &variables)},
        {{"backups", "the age of the backups", any, housekeeping_interval(20s), 10s}, report_backups},
        {{"history", "the other hosts' history", any, 30s, 30s}, without_doubts(share_history)},
        {{"archive", "old saved binary logs", any, 15min, 60s},
         without_doubts([&](const ocf::Call&) { mysql::expire_copies(settings.resource); })}});
    // clang-format on
    for (;;) {
        pause_for(runner.run(call, usual_round));
    }
}

} // namespace mmm::mond
