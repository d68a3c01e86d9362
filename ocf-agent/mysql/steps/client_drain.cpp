// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Clients on a cluster host that do not use a VIP are not drained; their next write can get error
// 1290 or 1792.
#include "ocf-agent/mysql/steps/client_drain.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/model/writer/transaction_drain.h"
#include "lib/net/held_addresses.h"
#include "lib/node/agent_state.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/runtime/open_server.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

constexpr std::chrono::milliseconds drain_look_interval{2};
/// Several looks fit into it.
constexpr std::chrono::milliseconds drained_commit_delay{50};
/// A statement that has arrived shows in the process list by then, and a short read is answered.
constexpr std::chrono::milliseconds time_to_take_statement{100};

/// Nothing if a replica could be taken for a client: commits wait for its acknowledgements.
std::vector<net::IpAddress>
addresses_of_cluster(const Settings& settings, const std::vector<std::string>& log_readers)
{
    auto hosts = split(read_agent_state(settings.resource).writer_watch.known_hosts);
    for (const auto& [name, address] : settings.host_map) {
        hosts.push_back(address);
    }
    for (const auto& reader : log_readers) {
        if (!net::parse_ip_address(reader) && !contains(hosts, reader)) {
            return {};
        }
        hosts.push_back(reader);
    }
    std::vector<net::IpAddress> addresses;
    for (const auto& host : hosts) {
        if (const auto address = net::parse_ip_address(host)) {
            addresses.push_back(*address);
        }
    }
    return addresses;
}

net::GateScope writers_scope(const Settings& settings, db::Server& server)
{
    net::GateScope scope{.port = static_cast<std::uint16_t>(settings.port)};
    for (const auto& held : net::held_addresses()) {
        (held.writer_of == settings.resource ? scope.leaving : scope.staying)
            .push_back(held.address);
    }
    if (const auto readers = server.read_log_readers()) {
        scope.hosts = addresses_of_cluster(settings, *readers);
    }
    return scope;
}

bool may_drain(const Settings& settings)
{
    return settings.drain_time.count() > 0 &&
           read_agent_state(settings.resource).host.state != model::HostState::hard_offline;
}

std::optional<net::ClientGate> install_gate(
    const Settings& settings,
    const net::GateScope& scope,
    const net::Passage& passage,
    const std::function<bool()>& serves_again)
{
    const auto deadline = Deadline::after(2 * settings.drain_time + settings.closing_timeout());
    auto gate = net::ClientGate::install(scope, passage, deadline, serves_again);
    if (!gate) {
        log::notice(gate.error().message);
        return std::nullopt;
    }
    return *std::move(gate);
}

struct GatedClients {
    model::DrainLook look;
    bool has_new_statement = false;
    bool has_other_writers = false;
};

/// In the order in which a statement gets on, so that it cannot slip between the three looks.
Result<GatedClients> look_at_gated_clients(const net::ClientGate& gate, db::Server& server)
{
    const auto connections = gate.connections();
    auto sessions = connections ? server.read_client_sessions() : connections.error();
    auto transactions = sessions ? server.read_unfinished_transactions() : sessions.error();
    RETURN_IF_ERROR(transactions);
    GatedClients seen;
    net::ClientPorts ports;
    for (const auto& one : *connections) {
        ports.insert(one.remote.port);
        seen.look.quiet[one.remote.port] = one.quiet;
        seen.has_new_statement =
            seen.has_new_statement || (one.awaits_answer && one.quiet < time_to_take_statement);
    }
    for (auto& session : *sessions) {
        if (ports.contains(session.port)) {
            seen.look.sessions.push_back(std::move(session));
        } else if (
            (session.running && !session.shares_user) ||
            std::ranges::contains(
                *transactions, session.id, &model::UnfinishedTransaction::session)) {
            seen.has_other_writers = true;
        }
    }
    seen.look.transactions = *std::move(transactions);
    return seen;
}

void let_requests_end(const net::ClientGate& gate, const Settings& settings, db::Server& server)
{
    constexpr std::chrono::milliseconds interval{100};
    net::ClientPorts long_reads;
    // Most drains end before the server is asked.
    gate.let_requests_end(settings.drain_time, [&, next = Deadline::after(interval)]() mutable {
        if (next.passed()) {
            const auto seen = look_at_gated_clients(gate, server);
            long_reads = seen ? model::long_reads_in(seen->look) : net::ClientPorts();
            next = Deadline::after(interval);
        }
        return long_reads;
    });
}

void warn_of_unfinished(const model::DrainLook& look)
{
    const auto count = std::ranges::count_if(
        look.sessions, [](const model::ClientSession& one) { return one.running.has_value(); });
    if (count > 0) {
        log::notice(
            cat(count,
                " statements outlast the drain; their clients may get an error, and cannot tell "
                "what was executed"));
    }
}

/// Returns DrainedWriter::has_other_writers.
Result<bool> stop_between_transactions(
    net::ClientGate& gate,
    db::Server& server,
    std::chrono::milliseconds patience,
    const std::function<void(std::chrono::milliseconds)>& delay_commits)
{
    const auto began_ms = uptime_ms();
    const auto until = Deadline::after(patience + 2 * time_to_take_statement);
    model::DrainStep before;
    bool was_calm = false;
    for (bool is_first = true;; is_first = false) {
        auto seen = look_at_gated_clients(gate, server);
        RETURN_IF_ERROR(seen);
        seen->look.elapsed = std::chrono::milliseconds(uptime_ms() - began_ms);
        auto step = model::plan_drain_step(seen->look, before, patience);
        if (step.delays_commits && !before.delays_commits) {
            delay_commits(drained_commit_delay);
        }
        // What was seen counts only if no further statement could arrive meanwhile.
        const bool is_valid = !is_first && step.finishing == before.finishing;
        if (!is_valid) {
            RETURN_IF_ERROR(gate.allow({.statements = false, .exceptions = step.finishing}));
        } else if (!step.given_up.empty()) {
            log::warning(
                cat(step.given_up.size(),
                    " open transactions have not finished in time, and are rolled back"));
            RETURN_IF_ERROR(server.end_sessions(step.given_up));
        }
        const bool is_calm = is_valid && !step.waits && !seen->has_new_statement;
        if ((is_calm && was_calm) || (until.passed() && step.finishing.empty())) {
            warn_of_unfinished(seen->look);
            return seen->has_other_writers;
        }
        was_calm = is_calm;
        before = std::move(step);
        pause_for(drain_look_interval);
    }
}

} // namespace

std::optional<net::ClientGate> mute_sessions(
    const Settings& settings, db::Server& server, const std::vector<model::ClientSession>& sessions)
{
    net::Passage passage{.new_connections = true};
    for (const auto& session : sessions) {
        passage.exceptions.insert(session.port);
    }
    return may_drain(settings)
               ? install_gate(settings, writers_scope(settings, server), passage, {})
               : std::nullopt;
}

std::optional<DrainedWriter> drain_writer(
    const Settings& settings,
    db::Server& server,
    const std::function<void(std::chrono::milliseconds)>& delay_commits)
{
    const auto began_ms = uptime_ms();
    const auto is_writer_again = [&] { return ocf::is_server_open(settings.resource); };
    auto gate = may_drain(settings)
                    ? install_gate(settings, writers_scope(settings, server), {}, is_writer_again)
                    : std::nullopt;
    if (!gate) {
        return std::nullopt;
    }
    let_requests_end(*gate, settings, server);
    const auto ended_ms = uptime_ms();
    const auto has_others =
        stop_between_transactions(*gate, server, settings.drain_time, delay_commits);
    if (!has_others) {
        log::warning(has_others.error().message);
        return std::nullopt;
    }
    log::info(
        cat("the clients are drained: ",
            ended_ms - began_ms,
            " ms for requests, ",
            uptime_ms() - ended_ms,
            " ms for transactions"));
    return DrainedWriter{*std::move(gate), *has_others};
}

std::optional<net::ClientGate> drain_readers(const Settings& settings, db::Server& server)
{
    auto gate = may_drain(settings)
                    ? install_gate(settings, writers_scope(settings, server), {}, {})
                    : std::nullopt;
    if (gate) {
        let_requests_end(*gate, settings, server);
    }
    return gate;
}

void drain_before_stop(const Settings& settings, pid_t server)
{
    if (!may_drain(settings)) {
        return;
    }
    net::GateScope scope{
        .port = static_cast<std::uint16_t>(settings.port),
        .hosts = addresses_of_cluster(settings, {})};
    for (const auto& held : net::held_addresses()) {
        scope.leaving.push_back(held.address);
    }
    auto gate = install_gate(settings, scope, {}, [&] {
        return read_agent_state(settings.resource).host.state == model::HostState::online &&
               find_server(settings).value_or(server) != server;
    });
    if (gate) {
        log::failure(gate->drain(settings.drain_time));
        gate->keep_until_moved();
    }
}

} // namespace mmm::mysql
