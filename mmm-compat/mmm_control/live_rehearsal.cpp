// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/live_rehearsal.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/foreign_text.h"
#include "lib/base/in_parallel.h"
#include "lib/base/process_handle.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/node/catch_up_watch.h"
#include "lib/node/configured_settings.h"
#include "lib/node/observe.h"
#include "lib/tools/adapters/corosync_tools.h"
#include "mmm-compat/mmm_control/table_probe.h"

#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>

namespace mmm::control {

namespace {

void measure_catch_up(const mysql::Settings& settings, model::LossSituation& now)
{
    const auto writer = now.roles.writer();
    std::vector<std::pair<std::string, std::optional<model::CatchUp>>> masters;
    for (const auto& host : now.servers) {
        if (host.is_master && host.facts && host.name != writer) {
            masters.emplace_back(host.name, std::nullopt);
        }
    }
    const auto deadline = Deadline::after(settings.check_timeout);
    for_each_in_parallel(masters, [&](auto& master) {
        const auto from = mysql::connect_host(settings, writer, deadline);
        const auto to = mysql::connect_host(settings, master.first, deadline);
        if (auto seen = from && to ? mysql::CatchUpWatch().look(**from, **to, deadline) : Error{}) {
            master.second = *std::move(seen);
        }
    });
    for (auto& [name, seen] : masters) {
        if (seen) {
            now.times.catch_up[name] = *std::move(seen);
        }
    }
}

void look_for_hold_ups(const mysql::Settings& settings, model::LossSituation& now)
{
    std::vector<std::pair<std::string, Result<model::ApplierHoldUp>>> replicas;
    for (const auto& host : now.servers) {
        if (host.facts && host.facts->read_only) {
            replicas.emplace_back(host.name, Error{});
        }
    }
    for_each_in_parallel(replicas, [&](auto& replica) {
        const auto server =
            mysql::connect_host(settings, replica.first, Deadline::after(settings.check_timeout));
        replica.second = server ? (*server)->read_applier_hold_up() : server.error();
    });
    for (auto& [name, hold_up] : replicas) {
        if (hold_up) {
            now.times.hold_ups[name] = *std::move(hold_up);
        }
    }
}

void ask_servers(const mysql::Settings& settings, model::LossSituation& now, Deadline deadline)
{
    std::vector<std::string> writers;
    std::vector<std::string> replicas;
    for (const auto& host : now.roles.hosts) {
        if (host.running && host.reachable) {
            (host.promoted ? writers : replicas).push_back(host.name);
        }
    }
    now.servers =
        mysql::observe_hosts(settings, writers, deadline.within(deadline.remaining() / 2));
    const auto writer = now.servers.empty() ? std::nullopt : now.servers.front().facts;
    for (auto& host : mysql::observe_hosts(settings, replicas, deadline)) {
        // On a busy host the last commits need a moment to reach a healthy replica.
        const auto patience = deadline.within(std::chrono::milliseconds(500));
        while (writer && host.facts && host.facts->link && host.facts->link->running() &&
               !model::has_received(*host.facts, *writer) && !patience.passed()) {
            constexpr std::chrono::milliseconds between_looks{50};
            pause_for(between_looks);
            host = mysql::observe_hosts(settings, {host.name}, deadline).front();
        }
        now.servers.push_back(std::move(host));
    }
    if (writer) {
        measure_catch_up(settings, now);
        look_for_hold_ups(settings, now);
    }
}

Result<std::string> output_of(const std::vector<std::string>& argv, Deadline deadline)
{
    auto output = run_program(argv, deadline);
    RETURN_IF_ERROR(output);
    if (output->exit_status != 0) {
        const auto lines = split(output->standard_error, "\n");
        return Error{
            Errc::tool_failed,
            cat(argv.front(),
                " exited with status ",
                output->exit_status,
                lines.empty() ? "" : cat(": ", lines.front()))};
    }
    return std::string(trim(output->standard_output));
}

} // namespace

model::LossSituation LiveRehearsal::observe(
    const model::ClusterView& cluster, const model::MmmView& roles, Deadline deadline)
{
    model::LossSituation now;
    now.cluster = cluster;
    now.roles = roles;
    now.votes = observer_.read_votes(deadline);
    observer_.add_fence_targets(now.cluster, deadline);
    const auto settings = mysql::configured_settings(now.roles.definition);
    now.times = observer_.read_times(roles, deadline);
    if (const auto accounts = mysql::read_accounts(settings); !accounts) {
        now.not_asked = accounts.error().message;
        now.way_to_ask = "run the command as root, on a host with a database";
    } else {
        now.unlisted = monitoring::read_unlisted_values(
            cluster::PacemakerTools(tools_), cluster.configuration, roles, deadline);
        ask_servers(settings, now, deadline);
    }
    return now;
}

Result<model::Schedule>
LiveRehearsal::schedule(const model::LossQuestion& question, Deadline deadline)
{
    return observer_.schedule(question, deadline);
}

Result<std::string> LiveRehearsal::node_name(Deadline deadline)
{
    return output_of({cat(tools_, "/crm_node"), "--name"}, deadline);
}

Result<std::unique_ptr<WriteProbe>> LiveRehearsal::prepare_probe(
    const std::string& account_file, const model::LossSituation& now, const model::DrillPlan& plan)
{
    const auto writer = std::ranges::find(now.servers, plan.writer, &model::HostFacts::name);
    if (writer == now.servers.end() || !writer->facts) {
        return Error{Errc::unreachable, cat("the server of ", plan.writer, " does not answer")};
    }
    return prepare_table_probe(
        account_file, plan.address, mysql::configured_settings(now.roles.definition).port, *writer);
}

bool LiveRehearsal::confirm(const std::string& question)
{
    const bool has_terminal = ::isatty(STDIN_FILENO) == 1;
    std::fputs(
        cat(printable_lines(question), has_terminal ? "\nGo on? [y/n] " : "\n").c_str(), stderr);
    std::array<char, 16> answer{};
    return has_terminal && std::fgets(answer.data(), answer.size(), stdin) != nullptr &&
           parse_boolean(trim(std::string_view(answer.data()))).value_or(false);
}

// The kernel tells which process is behind the socket; a pid file may be stale.
Result<> LiveRehearsal::kill_server(const model::LossSituation& now, Deadline deadline)
{
    const auto settings = mysql::configured_settings(now.roles.definition);
    const auto accounts = mysql::read_accounts(settings);
    db::Endpoint local;
    local.socket = settings.socket;
    RETURN_IF_ERROR(accounts);
    auto connection = db::Connection::open(local, accounts->agent, deadline);
    RETURN_IF_ERROR(connection);
    ucred peer{};
    socklen_t length = sizeof(peer);
    if (::getsockopt(connection->socket(), SOL_SOCKET, SO_PEERCRED, &peer, &length) != 0) {
        return system_error("find the server's process");
    }
    const auto process = process_handle(peer.pid);
    const auto open = connection->query("SELECT @@global.read_only IN ('0', 'OFF') AS is_open");
    if (!open || open->text(0, "is_open") != "1") {
        return Error{Errc::conflict, "the server of this host is not the writer any more"};
    }
    send_signal(process, SIGKILL);
    if (!process.valid() || !ends_by(process, deadline)) {
        return Error{
            Errc::timeout,
            cat("the server (pid ",
                peer.pid,
                ") is still running after SIGKILL; see the kernel's log (dmesg) on this host")};
    }
    return {};
}

Result<> LiveRehearsal::fence(const std::string& host, Deadline deadline)
{
    RETURN_IF_ERROR(output_of({cat(tools_, "/stonith_admin"), cat("--reboot=", host)}, deadline));
    return {};
}

} // namespace mmm::control
