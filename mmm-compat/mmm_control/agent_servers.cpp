// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/agent_servers.h"

#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/db/buffer_pool.h"
#include "lib/db/grants.h"
#include "lib/model/server/privileges.h"
#include "lib/node/configured_settings.h"
#include "lib/node/observe.h"
#include "lib/node/read_options.h"
#include "lib/node/site_store.h"
#include "lib/tools/model/stranded/row_statements.h"
#include "lib/tools/observe/observer.h"

#include <algorithm>
#include <utility>

namespace mmm::control {

namespace {

void read_blockers(
    const mysql::Settings& settings, model::MoveSituation& situation, Deadline deadline)
{
    auto server = mysql::connect_host(settings, situation.writer, deadline);
    auto blockers = server ? (*server)->read_blockers()
                           : Result<std::vector<model::Blocker>>(std::move(server).error());
    if (blockers) {
        situation.blockers = std::move(*blockers);
    } else {
        situation.blockers_error = blockers.error().message;
    }
}

Result<model::CatchUp> watch_catch_up(
    mysql::CatchUpWatch& watch,
    const mysql::Settings& settings,
    const model::MoveSituation& situation,
    Deadline deadline)
{
    const auto writer = mysql::connect_host(settings, situation.writer, deadline);
    const auto candidate = mysql::connect_host(settings, situation.candidate.name, deadline);
    RETURN_IF_ERROR(writer);
    RETURN_IF_ERROR(candidate);
    auto seen = watch.look(**writer, **candidate, deadline);
    if (seen && !model::is_near_enough_to_move(*seen)) {
        seen->work = (*candidate)->read_applier_work().value_or({});
    }
    return seen;
}

/// The watch has taken time. The positions stay, since they must be older than the writer's.
void look_at_threads_again(const mysql::Settings& settings, model::HostFacts& host)
{
    auto now =
        mysql::observe_hosts(settings, {host.name}, Deadline::after(settings.login_timeout()))
            .front();
    auto& link = host.facts->link;
    if (!now.facts) {
        host = std::move(now);
    } else if (const auto& fresh = now.facts->link; link && fresh) {
        link->receiver = fresh->receiver;
        link->applier_running = fresh->applier_running;
        link->applier_errno = fresh->applier_errno;
        link->applier_error = fresh->applier_error;
    }
}

/// A report may be half a minute old, so the login is tried again before it counts against a move.
void check_logins(
    const mysql::Settings& settings, const model::MmmView& roles, model::MoveSituation& situation)
{
    const auto& candidate = situation.candidate.name;
    for (const auto& host : roles.hosts) {
        if (const auto* doubt = model::find_failed_login(host.doubts, candidate)) {
            situation.failed_logins.push_back(cat("on ", host.name, " ", doubt->text()));
        }
    }
    const auto accounts = mysql::read_accounts(settings);
    const auto endpoint = mysql::endpoint_of(settings, candidate);
    if (situation.failed_logins.empty() || !accounts || !endpoint) {
        return;
    }
    auto connection = db::Connection::open(
        *endpoint, accounts->replication, Deadline::after(settings.login_timeout()));
    situation.is_login_refused = !connection || !connection->execute("SELECT 1");
}

class RemotePool : public ServerPool {
public:
    explicit RemotePool(db::BufferPool pool)
        : pool_(std::move(pool))
    {
    }

    Result<model::PoolCounts> count() override { return pool_.count(); }

    Result<model::Tablespaces> read_tablespaces() override { return pool_.read_tablespaces(); }

    Result<> order_warming() override { return pool_.order_warming(); }

    Result<> hurry_writing() override { return pool_.hurry_writing(); }

    Result<> put_back() override { return pool_.put_back(); }

private:
    db::BufferPool pool_;
};

} // namespace

Result<std::unique_ptr<ServerPool>> AgentServers::open_pool(
    const model::MmmView& roles, const std::string& host, std::chrono::milliseconds limit)
{
    const auto settings = mysql::configured_settings(roles.definition);
    const auto accounts = mysql::read_accounts(settings);
    RETURN_IF_ERROR(accounts);
    const auto endpoint = mysql::endpoint_of(settings, host);
    RETURN_IF_ERROR(endpoint);
    auto pool = db::BufferPool::open(*endpoint, accounts->agent, limit);
    RETURN_IF_ERROR(pool);
    return std::unique_ptr<ServerPool>(std::make_unique<RemotePool>(*std::move(pool)));
}

Result<model::RunningSettings>
AgentServers::read_settings(const model::MmmView& roles, const std::string& host, Deadline deadline)
{
    const auto settings = mysql::configured_settings(roles.definition);
    auto connection = mysql::log_in(settings, host, deadline);
    RETURN_IF_ERROR(connection);
    const auto series = model::series_of_version(connection->server_version());
    const auto statement = series ? model::origins_statement(*series) : "";
    model::RunningSettings running;
    if (statement.empty()) {
        return running;
    }
    const auto origins = connection->query(statement);
    RETURN_IF_ERROR(origins);
    const auto variables = mysql::read_global_variables(*connection);
    RETURN_IF_ERROR(variables);
    for (std::size_t row = 0; row < origins->size(); ++row) {
        running.origins[origins->text(row, "name")] = origins->text(row, "origin");
    }
    running.variables = *variables;
    // This host's program stands in for that of the other one.
    const auto command = model::defaults_command(*series, settings.binary);
    const auto help = command.empty() ? ProgramOutput() : run_program(command, deadline);
    RETURN_IF_ERROR(help);
    return model::without_defaults(std::move(running), help->standard_output);
}

Result<model::ServerMemory>
AgentServers::read_memory(const model::MmmView& roles, const std::string& host, Deadline deadline)
{
    auto connection = mysql::log_in(mysql::configured_settings(roles.definition), host, deadline);
    RETURN_IF_ERROR(connection);
    const auto open = connection->query(
        "SHOW GLOBAL STATUS WHERE Variable_name IN ('Slave_open_temp_tables', "
        "'Replica_open_temp_tables')");
    RETURN_IF_ERROR(open);
    const auto granted = db::read_privileges(*connection);
    RETURN_IF_ERROR(granted);
    const bool may_refill = model::not_granted(model::refill_privileges(), *granted).empty();
    const auto tables = connection->query(cat(
        "SELECT TABLE_SCHEMA AS owner, TABLE_NAME AS name FROM information_schema.TABLES"
        " WHERE ENGINE = 'MEMORY' AND TABLE_SCHEMA NOT IN ('information_schema', "
        "'performance_schema')",
        may_refill
            ? " AND (TABLE_SCHEMA, TABLE_NAME) IN (SELECT EVENT_OBJECT_SCHEMA, EVENT_OBJECT_TABLE"
              " FROM information_schema.TRIGGERS WHERE EVENT_MANIPULATION = 'INSERT')"
            : ""));
    RETURN_IF_ERROR(tables);
    model::ServerMemory memory{parse_number<std::uint64_t>(open->text(0, "Value")).value_or(0)};
    for (std::size_t row = 0; row < tables->size(); ++row) {
        // MySQL's TABLE_ROWS can be a day old.
        const model::TableName name{tables->text(row, "owner"), tables->text(row, "name")};
        const auto first =
            connection->query(cat("SELECT 1 FROM ", model::sql_name(name), " LIMIT 1"));
        RETURN_IF_ERROR(first);
        if (!first->empty()) {
            memory.memory_tables.push_back(cat(name.schema, ".", name.name));
        }
    }
    return memory;
}

Result<model::MoveSituation> AgentServers::observe_move(
    const model::ClusterView& cluster,
    const model::MmmView& roles,
    const model::MovePlan& plan,
    Deadline deadline)
{
    const auto settings = mysql::configured_settings(roles.definition);
    RETURN_IF_ERROR(mysql::read_accounts(settings));
    model::MoveSituation situation;
    const auto unlisted = monitoring::read_unlisted_values(
        tools_, cluster.configuration, roles, deadline.within(deadline.remaining() / 3));
    situation.max_backlog = settings.rules.max_backlog;
    situation.grace = settings.kill_grace;
    if (const auto* host = roles.find_host(plan.host)) {
        situation.difference = model::describe_doubt_of_data(
            host->comparison, model::needs_proof(settings.durability) ? host->crash : std::nullopt);
    }
    std::vector<std::string> replicas{plan.host};
    for (const auto& host : roles.hosts) {
        if (host.promoted && host.name != plan.host) {
            situation.writer = host.name;
        } else if (host.running && host.name != plan.host) {
            replicas.push_back(host.name);
        }
    }
    // The writer last: a replica that keeps up could otherwise look as if it were ahead.
    // A silent one must leave time for it.
    auto seen = mysql::observe_hosts(settings, replicas, deadline.within(deadline.remaining() / 2));
    situation.candidate = std::move(seen.front());
    situation.others.assign(
        std::make_move_iterator(seen.begin() + 1), std::make_move_iterator(seen.end()));
    check_logins(settings, roles, situation);
    if (!situation.writer.empty()) {
        auto writer = mysql::observe_hosts(settings, {situation.writer}, deadline);
        situation.others.push_back(std::move(writer.front()));
        read_blockers(settings, situation, deadline);
        if (situation.candidate.facts && situation.others.back().facts) {
            // A time of its own: a list of thousands of sessions may have used up the other.
            auto watched = watch_catch_up(
                catch_up_, settings, situation, Deadline::after(settings.login_timeout()));
            situation.catch_up_error = watched ? "" : watched.error().message;
            situation.was_stopped = !watched && watched.error().code == Errc::refused;
            situation.catch_up = watched ? std::optional(*std::move(watched)) : std::nullopt;
            look_at_threads_again(settings, situation.candidate);
        }
    }
    model::add_stored_values(cluster, roles, unlisted, situation);
    return situation;
}

} // namespace mmm::control
