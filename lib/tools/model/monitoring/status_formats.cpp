// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The status view as table cells and as JSON.
#include "lib/base/cat.h"
#include "lib/base/json.h"
#include "lib/tools/model/monitoring/status_view.h"

namespace mmm::model {

namespace {

/// A server that does not run has no such value; of any other server the value is unknown.
StatusCell missing_status_cell(const StatusRow& row)
{
    return row.host.running ? StatusCell{"unknown", StatusLevel::unknown} : StatusCell{"-"};
}

StatusCell status_source_cell(const StatusRow& row)
{
    if (!row.source) {
        return missing_status_cell(row);
    }
    return {row.source->empty() ? "-" : *row.source};
}

StatusCell status_lag_cell(const StatusRow& row)
{
    if (row.lag_seconds) {
        const bool is_late = row.host.state == HostState::replication_delay;
        return {cat(*row.lag_seconds, " s"), is_late ? StatusLevel::warning : StatusLevel::ok};
    }
    // The writer needs no source.
    if (row.replicating == false) {
        return row.role == StatusRole::writer ? StatusCell{"-"}
                                              : StatusCell{"stopped", StatusLevel::warning};
    }
    return missing_status_cell(row);
}

StatusCell status_acks_cell(const StatusRow& row)
{
    if (row.role == StatusRole::writer) {
        return {"-"};
    }
    if (!row.acknowledging) {
        return missing_status_cell(row);
    }
    return {*row.acknowledging ? "yes" : "no"};
}

StatusCell status_restart_cell(const StatusRow& row)
{
    const auto& waiting = row.pending_restart;
    if (!waiting || waiting->is_unknown || waiting->is_unreadable) {
        return missing_status_cell(row);
    }
    return waiting->empty() ? StatusCell{"no"} : StatusCell{"pending", StatusLevel::warning};
}

Json status_comparison_json(const LastComparison& last)
{
    return Json::object(
        {{"at", last.at}, {"with", last.reference}, {"result", to_text(last.result)}});
}

Json status_row_json(const StatusRow& row)
{
    const auto& waiting = row.pending_restart;
    const bool knows_settings = waiting && !waiting->is_unknown && !waiting->is_unreadable;
    return Json::object(
        {{"name", row.host.name},
         {"address", Json::text_or_null(row.host.address)},
         {"level", to_text(row.level)},
         {"role", to_text(row.role)},
         {"state", to_text(row.host.state)},
         {"reason", Json::text_or_null(row.host.reason)},
         {"quarantined", row.quarantined},
         {"running", row.host.running},
         {"answers", row.answers},
         {"source", row.source},
         {"replicating", row.replicating},
         {"lag_seconds", row.lag_seconds},
         {"acknowledging", row.acknowledging},
         {"version", row.version},
         {"pending_restart", knows_settings ? Json(waiting->names) : Json()},
         {"addresses", row.addresses},
         {"comparison",
          row.host.comparison ? status_comparison_json(*row.host.comparison) : Json()}});
}

Json status_votes_json(const Votes& votes)
{
    return Json::object(
        {{"present", votes.present()},
         {"expected", votes.expected},
         {"needed", votes.needed},
         {"device", votes.device},
         {"device_votes", votes.has_device_vote()}});
}

} // namespace

std::string_view to_text(StatusRole role)
{
    return std::array{"writer", "candidate", "replica"}.at(static_cast<std::size_t>(role));
}

std::string_view to_text(StatusFencing fencing)
{
    constexpr std::array words{"unknown", "ready", "faulty", "not_configured", "off"};
    return words.at(static_cast<std::size_t>(fencing));
}

std::array<StatusCell, status_columns.size()> status_cells(const StatusRow& row)
{
    return {
        StatusCell{row.host.name, row.level},
        StatusCell{std::string(
            row.role == StatusRole::candidate && !(row.host.running && row.host.reachable)
                ? "down"
                : to_text(row.role))},
        StatusCell{
            std::string(to_text(row.host.state)),
            row.host.state == HostState::online ? StatusLevel::ok : StatusLevel::warning},
        status_source_cell(row),
        status_lag_cell(row),
        status_acks_cell(row),
        row.version ? StatusCell{*row.version} : missing_status_cell(row),
        status_restart_cell(row),
        StatusCell{row.addresses.empty() ? "-" : join(row.addresses, " ")}};
}

std::string status_json(const StatusView& view)
{
    const auto& seen = view.seen;
    const auto& judged = seen.assessment;
    const auto restorable = seen.cluster_backups().restorable_until;
    const auto failover = Json::object(
        {{"outcome", to_text(judged.failover)},
         {"to", Json::text_or_null(judged.failover_to)},
         {"without_writes_ms", judged.failover_time ? judged.failover_time->count() : Json()}});
    return Json::object({{"level", to_text(judged.level)},
                         {"maintenance", judged.is_maintenance},
                         {"verdict", judged.verdict},
                         {"taken_at", seen.taken_at},
                         {"reachable", seen.reachable},
                         {"resource", Json::text_or_null(seen.roles.database)},
                         {"mode", seen.reachable ? Json(to_text(seen.roles.mode)) : Json()},
                         {"writer", Json::text_or_null(seen.roles.writer())},
                         {"standby_of", Json::text_or_null(seen.roles.standby_of())},
                         {"failover", failover},
                         {"hosts", Json::array(view.rows, status_row_json)},
                         {"quorate", seen.reachable ? Json(seen.cluster.status.quorate) : Json()},
                         {"votes", seen.votes ? status_votes_json(*seen.votes) : Json()},
                         {"fencing", to_text(view.fencing)},
                         {"backup_age_seconds", view.backup_age_seconds},
                         {"restorable_until", restorable == 0 ? Json() : Json(restorable)},
                         {"warnings", Json::array(judged.problems(), finding_json)}})
        .compact();
}

} // namespace mmm::model
