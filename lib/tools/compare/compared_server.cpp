// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/compare/compared_server.h"

#include "lib/base/cat.h"
#include "lib/db/grants.h"
#include "lib/model/server/outside_source.h"
#include "lib/model/server/privileges.h"
#include "lib/node/observe.h"
#include "lib/tools/model/compare/exact_rows.h"

namespace mmm::control {
namespace {

/// A table without a key is read in one statement.
constexpr std::chrono::minutes checksum_answer_limit{15};
constexpr std::chrono::seconds status_answer_limit{30};
constexpr std::chrono::minutes lag_patience{5};

} // namespace

Result<ComparedServer> open_compared_server(
    const mysql::Settings& settings, const std::string& name, const db::Account& account)
{
    const auto endpoint = mysql::endpoint_of(settings, name);
    RETURN_IF_ERROR(endpoint);
    auto replication = mysql::connect_host(settings, name, Deadline::after(status_answer_limit));
    RETURN_IF_ERROR(replication);
    auto rows = db::Connection::open(
        mysql::encrypted_if_offered(*endpoint), account, Deadline::after(checksum_answer_limit));
    RETURN_IF_ERROR(rows);
    RETURN_IF_ERROR(rows->execute(cat(model::exact_session, ", innodb_lock_wait_timeout = 1")));
    RETURN_IF_ERROR(rows->execute(std::string(patient_session)));
    // At a lower level no lock keeps a missing row from being inserted.
    RETURN_IF_ERROR(rows->execute("SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ"));
    const auto granted = db::read_privileges(*rows);
    RETURN_IF_ERROR(granted);
    std::vector<std::string> missing;
    for (const auto& privilege : model::not_granted(model::comparison_privileges(), *granted)) {
        missing.push_back(privilege.to_text());
    }
    return ComparedServer{name, *std::move(rows), *std::move(replication), std::move(missing)};
}

Result<bool> wait_for_replica(ComparedServer& reference, ComparedServer& host, Deadline deadline)
{
    const auto goal = reference.replication->read_facts();
    RETURN_IF_ERROR(goal);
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
    for (const auto patience = Deadline::after(lag_patience); !monitor.is_interrupted();) {
        const auto has_caught_up = wait_for_replica(reference, host, Deadline::after(turn));
        RETURN_IF_ERROR(has_caught_up);
        if (*has_caught_up) {
            return {};
        }
        if (patience.passed()) {
            return Error{
                Errc::timeout,
                cat(host.name,
                    " has lagged for ",
                    lag_patience.count(),
                    " minutes; compare again at a quieter time")};
        }
        monitor.tell(cat("waiting for ", host.name, " to catch up"));
    }
    return Error{Errc::refused, "the comparison was interrupted"};
}

} // namespace mmm::control
