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
    return row.running ? StatusCell{"unknown", StatusLevel::unknown} : StatusCell{"-"};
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
        const bool is_late = row.state == HostState::replication_delay;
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

std::string_view status_mode_word(MonitorMode mode)
{
    switch (mode) {
    case MonitorMode::active:
        return "ACTIVE";
    case MonitorMode::manual:
        return "MANUAL";
    case MonitorMode::wait:
        return "WAIT";
    case MonitorMode::passive:
        break;
    }
    return "PASSIVE";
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
        {{"name", row.host},
         {"address", Json::text_or_null(row.address)},
         {"level", to_text(row.level)},
         {"role", to_text(row.role)},
         {"state", to_text(row.state)},
         {"reason", Json::text_or_null(row.reason)},
         {"quarantined", row.quarantined},
         {"running", row.running},
         {"answers", row.answers},
         {"source", row.source},
         {"replicating", row.replicating},
         {"lag_seconds", row.lag_seconds},
         {"acknowledging", row.acknowledging},
         {"version", row.version},
         {"pending_restart", knows_settings ? Json(waiting->names) : Json()},
         {"addresses", row.addresses},
         {"comparison", row.comparison ? status_comparison_json(*row.comparison) : Json()}});
}

Json status_votes_json(const StatusVotes& votes)
{
    return Json::object(
        {{"present", votes.present},
         {"expected", votes.expected},
         {"needed", votes.needed},
         {"device", votes.device},
         {"device_votes", votes.device_votes}});
}

Json status_warning_json(const Finding& finding)
{
    return Json::object(
        {{"subject", finding.subject},
         {"cause", finding.cause},
         {"next", Json::text_or_null(finding.next)}});
}

} // namespace

std::string_view to_text(StatusLevel level)
{
    switch (level) {
    case StatusLevel::ok:
        return "ok";
    case StatusLevel::warning:
        return "warning";
    case StatusLevel::critical:
        return "critical";
    case StatusLevel::unknown:
        break;
    }
    return "unknown";
}

std::string_view to_text(StatusRole role)
{
    switch (role) {
    case StatusRole::writer:
        return "writer";
    case StatusRole::candidate:
        return "candidate";
    case StatusRole::replica:
        break;
    }
    return "replica";
}

std::string_view to_text(StatusFencing fencing)
{
    switch (fencing) {
    case StatusFencing::ready:
        return "ready";
    case StatusFencing::faulty:
        return "faulty";
    case StatusFencing::not_configured:
        return "not_configured";
    case StatusFencing::off:
        return "off";
    case StatusFencing::unknown:
        break;
    }
    return "unknown";
}

std::array<StatusCell, status_columns.size()> status_cells(const StatusRow& row)
{
    return {
        StatusCell{row.host, row.level},
        StatusCell{std::string(to_text(row.role))},
        StatusCell{
            std::string(to_text(row.state)),
            row.state == HostState::online ? StatusLevel::ok : StatusLevel::warning},
        status_source_cell(row),
        status_lag_cell(row),
        status_acks_cell(row),
        row.version ? StatusCell{*row.version} : missing_status_cell(row),
        status_restart_cell(row),
        StatusCell{row.addresses.empty() ? "-" : join(row.addresses, " ")}};
}

std::string status_json(const StatusView& view)
{
    const auto failover = Json::object(
        {{"outcome", to_text(view.failover)}, {"to", Json::text_or_null(view.failover_to)}});
    return Json::object({{"level", to_text(view.level)},
                         {"verdict", view.verdict},
                         {"taken_at", view.taken_at},
                         {"reachable", view.reachable},
                         {"resource", Json::text_or_null(view.resource)},
                         {"mode", view.reachable ? Json(status_mode_word(view.mode)) : Json()},
                         {"writer", Json::text_or_null(view.writer)},
                         {"standby_of", Json::text_or_null(view.standby_of)},
                         {"failover", failover},
                         {"hosts", Json::array(view.rows, status_row_json)},
                         {"quorate", view.quorate},
                         {"votes", view.votes ? status_votes_json(*view.votes) : Json()},
                         {"fencing", to_text(view.fencing)},
                         {"backup_age_seconds", view.backup_age_seconds},
                         {"warnings", Json::array(view.warnings, status_warning_json)}})
        .compact();
}

} // namespace mmm::model
