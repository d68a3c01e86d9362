// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/compare/compared_server.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/format.h"
#include "lib/db/grants.h"
#include "lib/model/following/peer_catch_up.h"
#include "lib/model/server/outside_source.h"
#include "lib/model/server/privileges.h"
#include "lib/node/observe.h"
#include "lib/tools/model/compare/exact_rows.h"
#include "lib/tools/model/copies/work_progress.h"

namespace mmm::control {
namespace {

constexpr std::chrono::minutes checksum_answer_limit{15};
constexpr std::chrono::seconds status_answer_limit{30};
constexpr std::chrono::minutes lag_patience{5};

Result<db::Connection> open_session(
    const db::Endpoint& endpoint,
    const db::Account& account,
    std::chrono::milliseconds answer_limit)
{
    auto session = db::Connection::open(endpoint, account, Deadline::after(answer_limit));
    RETURN_IF_ERROR(session);
    RETURN_IF_ERROR(session->execute(cat(model::exact_session, ", innodb_lock_wait_timeout = 1")));
    RETURN_IF_ERROR(session->execute("SET SESSION lock_wait_timeout = 30, wait_timeout = 28800"));
    // At a lower level no lock keeps a missing row from being inserted.
    RETURN_IF_ERROR(session->execute("SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ"));
    return session;
}

/// In transactions, or in seconds without GTIDs.
std::optional<std::uint64_t> backlog_of(ComparedServer& reference, ComparedServer& host)
{
    const auto goal = reference.replication->read_facts();
    const auto own = host.replication->read_facts();
    if (goal && own && goal->uses_gtid) {
        return own->executed.missing_up_to(goal->executed.of_writers());
    }
    if (own && own->link && own->link->lag_seconds) {
        return static_cast<std::uint64_t>(*own->link->lag_seconds);
    }
    return std::nullopt;
}

/// Nothing is written without a writer, so both have the same transactions for good.
Result<bool> has_same_transactions(
    const model::ServerFacts& reference,
    const std::optional<model::WriterRecord>& last,
    ComparedServer& host)
{
    const auto own = host.replication->read_facts();
    RETURN_IF_ERROR(own);
    if (!reference.read_only || !own->read_only) {
        return Error{Errc::refused, "the cluster has a writer now; compare again"};
    }
    const auto of_writers = [&](const model::ServerFacts& facts) {
        return last ? model::without_local_writes(facts.executed, facts.family, *last)
                    : facts.executed.of_writers();
    };
    const auto wanted = of_writers(reference);
    const bool is_level = own->executed.covers(wanted) && wanted.covers(of_writers(*own));
    if (reference.uses_gtid && !is_level) {
        return Error{
            Errc::refused, formatted("{} has not applied the same transactions yet", host.name)};
    }
    return true;
}

} // namespace

Error interruption()
{
    return {Errc::refused, "the comparison was interrupted"};
}

Result<ComparedServer> open_compared_server(
    const mysql::Settings& settings, const std::string& name, const db::Account& account)
{
    const auto endpoint = mysql::endpoint_of(settings, name);
    RETURN_IF_ERROR(endpoint);
    auto replication = mysql::connect_host(settings, name, Deadline::after(status_answer_limit));
    RETURN_IF_ERROR(replication);
    const auto encrypted = mysql::encrypted_if_offered(*endpoint);
    auto rows = open_session(encrypted, account, checksum_answer_limit);
    RETURN_IF_ERROR(rows);
    const auto granted = db::read_privileges(*rows);
    RETURN_IF_ERROR(granted);
    std::vector<std::string> missing;
    for (const auto& privilege : model::not_granted(model::comparison_privileges(), *granted)) {
        missing.push_back(privilege.to_text());
    }
    return ComparedServer{
        name, *std::move(rows), *std::move(replication), std::move(missing), encrypted, account};
}

Result<db::Connection> open_reader(const ComparedServer& server)
{
    constexpr std::chrono::hours longest_read{240};
    return open_session(server.endpoint, server.account, longest_read);
}

Result<bool> wait_for_replica(ComparedServer& reference, ComparedServer& host, Deadline deadline)
{
    const auto goal = reference.replication->read_facts();
    RETURN_IF_ERROR(goal);
    if (reference.is_at_rest) {
        return has_same_transactions(*goal, reference.last_term, host);
    }
    if (goal->read_only && !model::is_outside(reference.name)) {
        return Error{Errc::refused, cat(reference.name, " is no longer the writer; compare again")};
    }
    if (host.is_apart) {
        return true;
    }
    const auto own = host.replication->read_facts();
    RETURN_IF_ERROR(own);
    const auto missing = goal->executed.of_writers().ahead_of(own->executed);
    const auto& link = own->link;
    if (goal->uses_gtid ? missing.empty() : link && link->executed_place >= goal->binlog_place) {
        return true;
    }
    if (!link || !link->applier_running || link->receiver == model::Receiver::stopped) {
        return Error{
            Errc::refused,
            cat(host.name,
                " is behind, and does not replicate. Next: mmm_control why ",
                host.name)};
    }
    if (link->delay_seconds > 0) {
        return Error{
            Errc::refused,
            cat(host.name,
                " replicates with a delay of ",
                link->delay_seconds,
                " s, so its rows cannot be compared with the writer's; to compare them, first set "
                "its MASTER_DELAY to 0")};
    }
    return goal->uses_gtid
               ? host.replication->wait_until_applied(missing, deadline)
               : host.replication->wait_until_place_applied(goal->binlog_place, deadline);
}

Result<>
let_catch_up(ComparedServer& reference, ComparedServer& host, const CompareMonitor& monitor)
{
    constexpr std::chrono::seconds turn{3};
    for (model::StalledBacklog watch(lag_patience); !monitor.is_interrupted();) {
        const auto has_caught_up = wait_for_replica(reference, host, Deadline::after(turn));
        RETURN_IF_ERROR(has_caught_up);
        if (*has_caught_up) {
            return {};
        }
        if (watch.has_stalled(backlog_of(reference, host), uptime_ms())) {
            return Error{
                Errc::timeout,
                cat(host.name,
                    " has lagged without catching up for ",
                    lag_patience.count(),
                    " minutes; compare again at a quieter time")};
        }
        monitor.tell(cat("waiting for ", host.name, " to catch up"));
    }
    return interruption();
}

} // namespace mmm::control
