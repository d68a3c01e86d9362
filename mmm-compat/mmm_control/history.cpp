// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/history.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/config/history_file.h"
#include "lib/model/stored/stored_state.h"

#include <algorithm>
#include <utility>

namespace mmm::control {

namespace {

constexpr std::string_view nothing_recorded =
    "No switchover or failover has been recorded on this node.";

/// The database resource that is meant; empty when none has a history here.
Result<std::string> choose_resource(
    const std::string& name,
    ControlCluster& cluster,
    const Limits& limits,
    const std::vector<std::string>& recorded)
{
    if (std::ranges::contains(recorded, name)) {
        return name;
    }
    if (name.empty() && recorded.size() <= 1) {
        return recorded.empty() ? std::string{} : recorded.front();
    }
    if (auto look = look_at_cluster(cluster, name, limits)) {
        return std::move(look->roles.database);
    }
    return Error{
        Errc::bad_on_this_host,
        name.empty() ? cat("several databases have a history on this node (",
                           join(recorded, ", "),
                           "); choose one with mmm_control @",
                           recorded.front(),
                           " history")
                     : cat("no database \"", name, "\" has a history on this node")};
}

/// What this node has not collected yet, and the fencing that has failed, if the cluster answers.
void add_latest_events(
    ControlCluster& cluster,
    const Limits& limits,
    const std::string& resource,
    std::vector<model::HistoryEntry>& entries)
{
    const auto deadline = Deadline::after(limits.read);
    const auto status = cluster.read_status(deadline);
    if (!status) {
        return;
    }
    for (const auto& each : status->fencing) {
        if (each.completed && (!each.success || each.is_by_hand)) {
            entries.emplace_back(
                model::EventEntry{
                    *each.completed * 1000,
                    each.node,
                    each.success ? "an operator confirmed that this host is down"
                                 : "could not be fenced"});
        }
    }
    for (const auto& [host, lines] :
         cluster.read_private_attribute(model::attribute_name("loss", resource), deadline)) {
        for (const auto& entry : model::parse_history(join(split(lines, ";"), "\n"))) {
            if (std::holds_alternative<model::EventEntry>(entry) &&
                !std::ranges::contains(entries, entry)) {
                entries.push_back(entry);
            }
        }
    }
}

} // namespace

Reply history(
    const CommandLine& line,
    ControlCluster& cluster,
    const Limits& limits,
    const std::string& directory)
{
    const auto resource =
        choose_resource(line.cluster, cluster, limits, config::resources_with_history(directory));
    if (!resource) {
        return Refused{cat("ERROR: ", resource.error().message), 1};
    }
    auto entries = config::HistoryFile(*resource, directory).read();
    if (!entries) {
        return Refused{cat("ERROR: ", entries.error().message), 1};
    }
    const auto& command = *line.command;
    if (!command.arguments.empty()) {
        const auto& number = command.arguments.front();
        add_latest_events(cluster, limits, *resource, *entries);
        const auto incident =
            model::incident_of(*entries, parse_number<std::uint64_t>(number).value_or(0));
        if (incident.empty()) {
            return Refused{
                formatted(
                    "ERROR: There is no entry {} in this node's history. Next: mmm_control history",
                    number),
                1};
        }
        return Reply{
            command.json ? model::render_history_json(incident)
                         : model::render_incident(incident, local_time_and_zone)};
    }
    std::erase_if(*entries, [](const model::HistoryEntry& entry) {
        const auto* move = std::get_if<model::MoveEntry>(&entry);
        return move != nullptr ? move->has_changed_nothing()
                               : std::holds_alternative<model::EventEntry>(entry);
    });
    if (command.last) {
        *entries = model::last_moves(std::move(*entries), *command.last);
    }
    if (command.json) {
        return Reply{model::render_history_json(*entries)};
    }
    return entries->empty() ? Reply{std::string(nothing_recorded)}
                            : Reply{model::render_history(*entries, local_time_and_zone)};
}

} // namespace mmm::control
