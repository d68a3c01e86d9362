// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/observe.h"

#include "lib/base/in_parallel.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/node/log_reader.h"
#include "lib/node/server_connections.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

/// Over its socket a server greets within milliseconds: after this it is worth a look why not. A
/// slow one gets the usual time at the second attempt.
constexpr std::chrono::milliseconds greeting_limit{1000};

/// A server that is full lets the agent in as soon as somebody leaves.
template<typename Connect>
Result<std::unique_ptr<db::Server>>
connect_when_there_is_room(Deadline patience, const Connect& connect)
{
    constexpr std::chrono::milliseconds pause{20};
    return ask_until(patience, pause, connect, [](const auto& server) {
        return server || server.error().code != Errc::conflict;
    });
}

} // namespace

bool is_refusal_of_a_living_server(Errc code)
{
    return code == Errc::access_denied || code == Errc::conflict || code == Errc::query_failed ||
           code == Errc::unsupported || code == Errc::refused;
}

bool keeps_agent_out(Errc code)
{
    return code == Errc::bad_on_this_host ||
           (code != Errc::conflict && is_refusal_of_a_living_server(code));
}

Result<std::unique_ptr<db::Server>>
connect_local(const Settings& settings, Deadline deadline, std::chrono::milliseconds patience)
{
    auto accounts = read_accounts(settings);
    RETURN_IF_ERROR(accounts);
    const auto connect = [&](const db::Endpoint& endpoint) {
        return connect_when_there_is_room(deadline.within(patience), [&] {
            return db::connect_server(endpoint, accounts->agent, deadline);
        });
    };
    db::Endpoint endpoint;
    endpoint.socket = settings.socket;
    auto impatient = endpoint;
    impatient.connect_limit = greeting_limit;
    auto server = connect(impatient);
    if (server || server.error().code != Errc::timeout || deadline.passed()) {
        return server;
    }
    end_connections_left_behind(settings.port);
    return connect(endpoint);
}

namespace {

/// Tries again until the patience is over while the server is full.
Result<std::unique_ptr<db::Server>> connect_over_network(
    const Settings& settings, const std::string& host, Deadline deadline, Deadline patience)
{
    auto accounts = read_accounts(settings);
    RETURN_IF_ERROR(accounts);
    const auto endpoint = endpoint_of(settings, host);
    RETURN_IF_ERROR(endpoint);
    return connect_when_there_is_room(patience, [&] {
        return db::server_on(
            try_login(settings, {host, *endpoint, accounts->agent}, deadline), *endpoint);
    });
}

} // namespace

Result<std::unique_ptr<db::Server>>
connect_host(const Settings& settings, const std::string& host, Deadline deadline)
{
    return connect_over_network(settings, host, deadline, deadline);
}

void note_error(model::HostFacts& host, const Error& error)
{
    host.error = error.message;
    host.error_number = error.number;
    host.denied = is_refusal_of_a_living_server(error.code);
}

model::HostFacts
observe_local(const Settings& settings, const std::string& host, db::Server& server)
{
    model::HostFacts seen;
    seen.name = host;
    seen.is_master = settings.is_master(host);
    if (!seen.is_master && contains(settings.bystanders, host)) {
        seen.bystander = "the parameter bystanders names it";
    }
    auto facts = server.read_facts();
    if (facts) {
        seen.facts = std::move(*facts);
    } else {
        note_error(seen, facts.error());
    }
    return seen;
}

model::HostFacts observe_fully(
    const Settings& settings, const std::string& host, db::Server& server, Deadline deadline)
{
    auto seen = observe_local(settings, host, server);
    if (!seen.facts) {
        return seen;
    }
    auto read = seen.facts->uses_gtid ? server.read_relay_log(*seen.facts, deadline)
                                      : complete_received_place(server, *seen.facts, deadline);
    if (!read) { // a promotion may just have removed the link, and its relay log
        auto now = observe_local(settings, host, server);
        if (now.facts && !now.facts->link) {
            return now;
        }
        seen.facts.reset();
        note_error(seen, read.error());
        seen.unread = !seen.denied;
    } else if (seen.facts->link && seen.facts->link->relay_log_lost) {
        seen.error =
            "the server could not open its relay log at startup; see the server's error log";
        seen.unread = true;
    }
    return seen;
}

namespace {

constexpr std::chrono::milliseconds glance{100};

/// What observe_fully() reads besides may be long.
bool has_relay_log_to_read(const model::ServerFacts& facts)
{
    return facts.link && (facts.link->stands_still() || !facts.uses_gtid);
}

model::HostFacts not_let_in(const Settings& settings, const std::string& host, const Error& error)
{
    model::HostFacts seen;
    seen.name = host;
    seen.is_master = settings.is_master(host);
    note_error(seen, error);
    return seen;
}

/// The connection that got the answer bounds each statement by the time an answer may take, so
/// another one reads. A full server may have just this one place.
model::HostFacts observe_by_network(
    const Settings& settings,
    const std::string& host,
    Deadline answer_by,
    std::optional<Deadline> whole_by)
{
    auto server = connect_over_network(settings, host, answer_by, answer_by);
    if (!server) {
        return not_let_in(settings, host, server.error());
    }
    auto seen = observe_local(settings, host, **server);
    if (!seen.facts || !has_relay_log_to_read(*seen.facts)) {
        return seen;
    }
    // A delayed or filtered replica passes nothing on, and a delayed one has a long relay log.
    const bool is_no_source = !model::why_no_source(*seen.facts).empty();
    const auto read_by = whole_by.value_or(answer_by);
    server->reset();
    server = connect_over_network(settings, host, read_by, answer_by);
    auto fully = server ? observe_fully(
                              settings,
                              host,
                              **server,
                              is_no_source && !whole_by ? read_by.within(glance) : read_by)
                        : not_let_in(settings, host, server.error());
    if (fully.facts || (seen.facts->read_only && !(is_no_source && fully.unread))) {
        return fully;
    }
    // Commits wait for replicas, and replicas need not know the writer's relay log to follow.
    seen.unread = true;
    seen.error = std::move(fully.error);
    return seen;
}

} // namespace

std::vector<model::HostFacts> observe_hosts(
    const Settings& settings,
    const std::vector<std::string>& hosts,
    Deadline answer_by,
    std::optional<Deadline> read_by)
{
    std::vector<model::HostFacts> seen(hosts.size());
    for (std::size_t i = 0; i < hosts.size(); ++i) {
        seen[i].name = hosts[i];
    }
    for_each_in_parallel(seen, [&](model::HostFacts& host) {
        host = observe_by_network(settings, host.name, answer_by, read_by);
        if (auto address = host_address(settings, host.name)) {
            host.address = *address;
        }
    });
    return seen;
}

std::optional<model::Transactions>
transactions_of_writer(const Settings& settings, Deadline deadline)
{
    for (auto& host : observe_hosts(settings, settings.masters, deadline)) {
        if (host.facts && !host.facts->read_only) {
            return std::move(host.facts->executed);
        }
    }
    if (settings.source.empty()) {
        return std::nullopt;
    }
    const auto source = observe_hosts(settings, {settings.source}, deadline).front().facts;
    return source && !source->read_only ? std::optional(source->executed) : std::nullopt;
}

std::vector<model::PreflightHost> observe_for_preflight(
    const Settings& settings, const std::vector<std::string>& hosts, Deadline deadline)
{
    std::vector<model::PreflightHost> seen(hosts.size());
    for (std::size_t i = 0; i < hosts.size(); ++i) {
        seen[i].name = hosts[i];
        seen[i].is_master = settings.is_master(hosts[i]);
    }
    for_each_in_parallel(seen, [&](model::PreflightHost& host) {
        if (auto address = host_address(settings, host.name)) {
            host.address = *address;
        }
        auto server = connect_host(settings, host.name, deadline);
        if (!server) {
            host.unreachable = server.error().message;
            host.error_number = server.error().number;
            return;
        }
        if (auto facts = (*server)->read_facts()) {
            host.facts = std::move(*facts);
        }
        if (auto read = (*server)->read_settings()) {
            host.settings = std::move(*read);
        }
    });
    return seen;
}

} // namespace mmm::mysql
